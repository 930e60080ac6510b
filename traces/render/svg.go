package render

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/tell"
)

// pictureWidth is the width that an svg picture is drawn for.
const pictureWidth = 1200

// leastColumns limits how much the columns of a few selected steps are widened.
const leastColumns = 3

// renderSVG draws the whole trace: heading, the steps in rows of columns, and
// what the signs mean.
func renderSVG(w io.Writer, f *traces.File, o Options) error {
	played, c := playedOut(f, o.Comparison)
	d := newDrawingOf(played, c, false, o.Steps == nil && !lacksValues(f), newFolding(f, o.Comparison, o.Outline))
	d.markSteps(f, o.Comparison)
	sentences := explanationOf(f, o.Comparison)
	if r := o.Steps; r != nil {
		if r.From < 0 || r.From > r.Until || r.Until > len(played.Steps) {
			return fmt.Errorf("cannot draw steps %d to %d; the trace has steps 0 to %d", r.From, r.Until, len(played.Steps))
		}
		if r.From == r.Until {
			return stepSlide(f, c, o, r.From)(w)
		}
		d.columns, sentences = d.columns[r.From:r.Until+1], nil
	}
	if d.columns[len(d.columns)-1].to > d.end {
		sentences = append(sentences, d.endingNote())
	}
	p := &pen{}
	y := pictureHead(p, f, sentences)
	perRow := max((pictureWidth-16)/(d.width+4), 1)
	if o.Steps != nil {
		perRow = min(perRow, max(len(d.columns), leastColumns))
	}
	d.width = max(d.width, (pictureWidth-16)/perRow-4)
	for first := 0; first < len(d.columns); first += perRow {
		past := min(first+perRow, len(d.columns))
		d.layOut(first, past) // each row is as high as it needs to be
		for i := first; i < past; i++ {
			fmt.Fprintf(p, `<g transform="translate(%d %d)"><title>%s</title><rect class="card" width="%d" height="%d" rx="8"/>`,
				8+(i-first)*(d.width+4), y, escapeXML(stepLabel(played, d.columns[i].to)), d.width, d.height)
			p.Write(d.draw(i))
			p.WriteString("</g>\n")
		}
		y += d.height + 10
	}
	for _, line := range slices.Concat(whole(d.legend(), 200), whole(d.comparisonLegend(), 200)) {
		y += textHeight
		p.text("dm", 12, y, line)
	}
	return writeSVG(w, tell.Heading(f), p, max(pictureWidth, d.width+16), y+textHeight, pictureCSS+pictureExtra, hatch)
}

func pictureHead(p *pen, f *traces.File, sentences []string) int {
	y := 4
	for _, line := range breakText(tell.Heading(f), 98, 3) {
		y += 24
		p.text("h1", 12, y, line)
	}
	y += 20
	if f.Property.Name != "" {
		class := "gd"
		if f.Verdict == model.Violated {
			class = "bd"
		}
		p.text(class, 12, y, string(f.Verdict)+": "+explanation.PropertyLabel(f))
		y += 18
	}
	for _, s := range sentences {
		for _, line := range breakText(s, 178, 12) {
			p.text("p", 12, y, line)
			y += 16
		}
	}
	return y + 2
}

// explanationOf returns the paragraphs above the picture of a whole trace. The comparison may be nil.
func explanationOf(f *traces.File, c *traces.Comparison) []string {
	cause := tell.Cause(f)
	if c != nil {
		cause = []string{tell.ComparisonSummary(c)} // It has the cause.
	}
	return slices.Concat(tell.Finding(f), tell.Losses(f), tell.Evidence(f), cause, tell.Fix(f))
}

// legend says what the signs mean.
func (d *drawing) legend() string {
	text := "Faded: unchanged."
	if d.logs {
		text = "Boxes are records, from offset 0, colored by leader epoch. Thick bar: high watermark. Outlined: " +
			"appended in this step. Struck through: removed in this step. Hatched red: committed but missing. " + text
	}
	return text
}

func (d *drawing) comparisonLegend() string {
	if d.c == nil {
		return ""
	}
	return fmt.Sprintf("Upper lanes: %s. Below the line: the same steps under %s.", d.c.Label(0), d.c.Label(1))
}

const pictureExtra = `.mc .h1{font-size:19px;font-weight:650}.mc .p{font-size:12px}` +
	`.mc .bg{fill:var(--bg)}.mc .card{fill:var(--card);stroke:var(--line)}`

// writeSVG writes what a pen has drawn as an image, with the style sheet and the definitions that the drawing uses.
func writeSVG(w io.Writer, label string, p *pen, width, height int, css, definitions string) error {
	_, err := fmt.Fprintf(w, `<svg xmlns="http://www.w3.org/2000/svg" class="mc" `+
		`width="%d" height="%d" viewBox="0 0 %d %d" role="img" aria-label="%s">
<style>
%s
@media (prefers-color-scheme:dark){
%s
}
</style>
%s
<rect class="bg" width="100%%" height="100%%"/>
%s</svg>
`, width, height, width, height, escapeXML(label), fixed(css, false), fixed(css, true), definitions, p.String())
	return err
}

// hatch is the pattern of a lost record.
const hatch = `<defs><pattern id="mc-hatch" width="6" height="6" patternUnits="userSpaceOnUse" ` +
	`patternTransform="rotate(45)"><line class="hatch" x1="0" y1="0" x2="0" y2="6"/></pattern></defs>`

// stepLabel is step i for those who cannot see the picture.
func stepLabel(f *traces.File, i int) string {
	if i == 0 {
		return "Start"
	}
	return strings.TrimSpace(fmt.Sprintf("Step %d: %s. %s", i, f.Title(i), changesLabel(f, i)))
}

// changesLabel is what step i changed.
func changesLabel(f *traces.File, i int) string { return describeChanges(f.Steps[i-1].Changes) }

// describeChanges returns a sentence for each change.
func describeChanges(changes []traces.Change) string {
	var all []string
	for _, c := range changes {
		if c.What == traces.ValueChanged {
			all = append(all, c.Formula()+".")
			continue
		}
		all = append(all, fmt.Sprintf("%s %s: %s, was %s.", c.Lane, c.Field, view.OrNothing(c.After), view.OrNothing(c.Before)))
	}
	return strings.Join(all, " ")
}
