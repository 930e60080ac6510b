package render

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/model"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
)

// draw draws column i, at the origin.
func (d *drawing) draw(i int) []byte {
	p := &pen{}
	c := d.columns[i]
	if !d.timeline {
		d.titles(p, c)
	}
	for _, b := range d.bands {
		d.band(p, b, c)
	}
	d.arrows(p, c)
	if d.c != nil {
		d.other(p, c)
	}
	return p.Bytes()
}

// band draws one lane.
func (d *drawing) band(p *pen, b band, c column) {
	before, after := d.views(c)
	was, is := view.Lane(before, b.name), view.Lane(after, b.name)
	class := laneClass(is, c.to == 0 || d.changes(before, after, b.name))
	d.ground(p, b, class, c)
	inner := &pen{}
	switch {
	case b.log:
		d.replica(inner, b, was, is, d.grids[0][c], c.to)
	case !d.timeline:
		inner.text("ln", columnMargin, b.y+13, b.name)
	}
	d.lines(inner, b.textAt(), d.fieldLines(b, c))
	d.group(p, class, inner)
	if d.last(c) && d.f.Verdict == model.Violated && slices.Contains(d.f.Property.About.Lanes, b.name) {
		p.rect("frame", 3, b.y, d.width-6, b.height, 6)
	}
}

// ground is what a lane is drawn on: a card in each column, or a strip through
// all of them with a card where the step changed the lane.
func (d *drawing) ground(p *pen, b band, class string, c column) {
	if !d.timeline {
		p.rect("band", 3, b.y, d.width-6, b.height, 6)
		return
	}
	p.rect("band", 0, b.y, d.width, b.height, 0)
	if class == "" && c.to > 0 {
		p.rect("lit", 3, b.y+1, d.width-6, b.height-2, 5)
	}
}

func (d *drawing) lines(p *pen, y int, lines []tag) {
	for n, t := range lines {
		p.text(t.class, columnMargin, y+n*textHeight, t.text)
	}
}

// group draws a lane that changed as it is, and one that did not set back. On
// a page, which shows many lanes unchanged many times, such a picture is drawn
// once and then referred to.
func (d *drawing) group(p *pen, class string, inner *pen) {
	text := inner.String()
	if class == "" || text == "" {
		p.WriteString(text)
		return
	}
	if d.quiet == nil {
		fmt.Fprintf(p, `<g class="%s">%s</g>`, class, text)
		return
	}
	key := class + text
	if id, drawn := d.quiet[key]; drawn {
		fmt.Fprintf(p, `<use href="#%s"/>`, id)
		return
	}
	d.quiet[key] = fmt.Sprintf("mc-%d", len(d.quiet))
	// What is referred to is styled by its own ancestors, hence the second mc.
	fmt.Fprintf(p, `<g id="%s" class="mc"><g class="%s">%s</g></g>`, d.quiet[key], class, text)
}

// changes reports whether a step changes a lane, or the sets that it belongs to.
func (d *drawing) changes(before, after model.View, lane string) bool {
	sameSets := slices.Equal(d.notes.Membership(before, lane), d.notes.Membership(after, lane))
	return !sameSets || len(traces.DiffLane(view.Lane(before, lane), view.Lane(after, lane))) > 0
}

// laneClass sets back what the step did not touch, and what is not running.
func laneClass(is model.Lane, changed bool) string {
	switch {
	case is.Off && !changed:
		return "off"
	case !changed:
		return "q"
	}
	return ""
}

// arrows draws the messages of a column at the right, each from the words in
// the sender's band. Steps taken together show those of the first.
func (d *drawing) arrows(p *pen, c column) {
	for n, m := range d.messages(c) {
		from, to := d.bandOf(m.From), d.bandOf(m.To)
		y := from.textAt() + (len(d.fieldLines(*from, c))+m.line)*textHeight
		for k, line := range m.lines {
			p.text("ms", columnMargin, y+k*textHeight, line)
		}
		d.arrow(p, "", d.arrowAt(n), y-4, *from, *to)
	}
	by, told := d.tells(c)
	if from, to := d.bandOf(by), d.bandOf(told); from != nil && to != nil {
		d.arrow(p, " ak", d.arrowAt(len(d.messages(c))), from.y+nameHeight+cellHeight/2, *from, *to)
	}
}

// arrowAt is where the nth arrow of a column is drawn.
func (d *drawing) arrowAt(n int) int { return d.width - columnMargin - 2 - n*arrowGap }

// tells is who tells a producer that its records are written, and the lane that is
// told. A view says only the latter; the former is known where it is one lane whose
// high watermark covers records for the first time.
func (d *drawing) tells(c column) (by, told string) {
	var committed []string
	for i := c.from; i <= c.to; i++ {
		for _, m := range d.moments[i] {
			switch m.What {
			case traces.MomentAcked:
				told = m.Lane
			case traces.MomentCommitted:
				committed = append(committed, m.Lane)
			}
		}
	}
	if len(committed) == 1 {
		by = committed[0]
	}
	return by, told
}

func (d *drawing) bandOf(name string) *band {
	for i := range d.bands {
		if d.bands[i].name == name {
			return &d.bands[i]
		}
	}
	return nil
}

// arrow draws a message that leaves its sender's band at y.
func (d *drawing) arrow(p *pen, class string, x, y int, from, to band) {
	end, back := to.y+3, -6
	if to.y < from.y {
		end, back = to.bottom()-3, 6
	}
	fmt.Fprintf(p, `<circle class="hd%s" cx="%d" cy="%d" r="2.2"/>`, class, x, y)
	if to.name == from.name {
		return
	}
	p.line("ar"+class, x, y, x, end+back)
	fmt.Fprintf(p, `<path class="hd%s" d="M%d %dl-3.5 %d h7z"/>`, class, x, end, back)
}

// other draws the replicas under the other rules.
func (d *drawing) other(p *pen, c column) {
	p.line("rule", d.edge(), d.otherAt, d.width-d.edge(), d.otherAt)
	d.lines(p, d.otherAt+15, d.otherHeading(c))
	if d.same(c) && !d.timeline {
		return
	}
	before, after := d.otherViews(c)
	for _, b := range d.others {
		was, is := view.Lane(before, b.name), view.Lane(after, b.name)
		class := laneClass(is, c.to == 0 || d.changes(before, after, b.name))
		if d.same(c) && class == "" {
			class = "q"
		}
		d.ground(p, b, class, c)
		inner := &pen{}
		if b.log {
			d.replica(inner, b, was, is, d.grids[1][c], -1)
		} else if !d.timeline {
			inner.text("ln", columnMargin, b.y+13, b.name)
		}
		d.lines(inner, b.textAt(), d.otherLines(b, c))
		d.group(p, class, inner)
	}
	if c.to == d.turn {
		p.line("part", 1, d.head, 1, d.height-2)
	}
}

// edge is how far lines and lanes stay away from the sides of a column.
func (d *drawing) edge() int {
	if d.timeline {
		return 0
	}
	return 3
}

// otherHeading returns the lines above the second run.
func (d *drawing) otherHeading(c column) []tag {
	t := d.otherTag(c)
	return append(d.runLines(1, c), d.tags(t.class, t.text)...)
}

// otherTag returns the verdict or the mark of a step in the second run, if it has one.
func (d *drawing) otherTag(c column) tag {
	kind := d.table.Steps[c.to].Kind
	if slices.ContainsFunc(d.table.Steps[c.from:c.to], func(s contrast.Step) bool { return s.Kind != kind }) {
		kind = traces.Differs
	}
	switch {
	case d.showsOutcome(c):
		return d.outcome(d.c.Pairs[c.to].Frame.View)
	case c.to > d.end:
		return tag{}
	case d.last(c) && d.c.Broken[1]:
		return tag{"bd", "also violated"}
	case d.last(c) && d.c.Broken[0] && rejected(d.c) != "":
		return tag{"nt", rejected(d.c)}
	case d.last(c) && d.c.Broken[0]:
		return tag{"gd", "not violated"}
	case kind == traces.NotTaken:
		return tag{"nt", "not enabled"}
	case c.to == d.turn && d.isFix:
		return tag{"gd", explanation.MarkFix}
	case d.timeline && kind == traces.Same && c.to == 0:
		return tag{"no", d.alike()}
	case kind == traces.Same:
		return tag{"no", "no difference"}
	}
	return tag{}
}

// alike names the lanes that are the same under the other rules all along.
func (d *drawing) alike() string {
	var names []string
	for _, b := range d.bands {
		if !d.differs(b.name) {
			names = append(names, b.name)
		}
	}
	if len(names) == 0 || len(names) == len(d.bands) {
		return "no difference"
	}
	return "unchanged in all steps: " + strings.Join(names, ", ")
}

// under are the lines that name rules, beside a timeline, divided where their words
// end.
func (d *drawing) under(rules string) (lines []string) {
	divided := strings.NewReplacer("_", "_ ", "=", "= ", "-", "- ").Replace("under " + rules)
	for _, line := range whole(divided, int(float64(d.names-2*columnMargin)/(letter+0.6))) {
		lines = append(lines, strings.NewReplacer("_ ", "_", "= ", "=", "- ", "-").Replace(line))
	}
	return lines
}

// drawNames draws the names of the lanes beside a timeline.
func (d *drawing) drawNames() []byte {
	p := &pen{}
	p.Write(d.drawBands(d.names))
	for _, b := range slices.Concat(d.bands, d.others) {
		p.text("ln", columnMargin, b.y+15, term.Clip(b.name, int(float64(d.names-columnMargin)/(letter+0.8))))
	}
	if d.c != nil {
		for n, line := range d.under(d.c.Label(1)) {
			p.text("nt", columnMargin, d.otherAt+15+n*textHeight, line)
		}
	}
	return p.Bytes()
}

// drawBands draws the lanes alone, so wide, where nothing of a step stands on them.
func (d *drawing) drawBands(width int) []byte {
	p := &pen{}
	for _, b := range slices.Concat(d.bands, d.others) {
		p.rect("band", 0, b.y, width, b.height, 0)
	}
	if d.c != nil {
		p.line("rule", 0, d.otherAt, width, d.otherAt)
	}
	return p.Bytes()
}
