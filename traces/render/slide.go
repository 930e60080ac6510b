package render

// This file draws one step as a 16:9 slide with two panels: the states before and
// after the step, or the results of the step in both runs of a comparison.

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/model"
	"mc/model/view"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
	"mc/traces/explanation/storyboard"
	"mc/traces/tell"
)

// The measures of a slide. Its canvas grows in steps of 16 by 9 units until the content fits.
const (
	slideWidth, slideHeight = 1280, 720
	leastSlideUnits         = 40
	slideMargin             = 14
	maxCaptionLines         = 8
)

// panel is one state on a slide.
type panel struct {
	heading string
	tag     tag
	side    int // the run, in a comparison
	was, is model.View
	grid    stateview.Grid
	arrows  []model.Arrow
	outcome string // of the step in this run
	caption string
}

// slide has the content of one step.
type slide struct {
	drawing
	title, caption string
	panels         []panel
	isBare         bool // the lanes have only their logs and their messages

	// logWidth, if not 0, is the width of each log, beside which the text of its lane then stands.
	logWidth int
}

// leastNotesWidth is the room that the text beside a log needs.
const leastNotesWidth = 130

// write draws the slide on the smallest canvas that has room for it.
func (s *slide) write(w io.Writer) error {
	logWidth, beside := s.width, s.beside
	if !s.logs {
		logWidth = 0 // Formulas wrap.
	}
	return writeSlide(w, s.title, func(p *pen, width, height int) bool {
		s.width = (width - (len(s.panels)+1)*slideMargin) / len(s.panels)
		s.logWidth, s.beside = 0, beside || s.width >= logWidth+markWidth
		if s.width < logWidth {
			return false
		}
		if s.draw(p, width) <= height {
			return true
		}
		p.Reset()
		s.logWidth, s.beside = logWidth, beside
		return s.logs && s.width >= logWidth+leastNotesWidth && s.draw(p, width) <= height
	})
}

// narrowed returns the slide with panels of another width.
func (s *slide) narrowed(width int) *slide {
	narrow := *s
	narrow.width = width
	return &narrow
}

// notesAt returns the offset of the text of a band from the left of its panel. Text beside a log uses the log's room for arrows.
func (s *slide) notesAt(b band) int {
	if s.logWidth == 0 || !b.log {
		return 0
	}
	return s.logWidth - s.strip
}

// bandLines returns the text of a band in a panel.
func (s *slide) bandLines(x panel, b band) []tag {
	narrow := s.narrowed(s.width - s.notesAt(b))
	if s.isBare {
		return narrow.sentLines(x, b.name)
	}
	return slices.Concat(narrow.stateLines(x, b.name), narrow.sentLines(x, b.name))
}

// newSlide returns the slide of a row, which shows the state after the row's last step. Each step of d has its own column.
func newSlide(d *drawing, row contrast.Row) *slide {
	step := row.To
	c := d.columns[step]
	s := &slide{drawing: *d, title: slideTitle(row)}
	own := panel{tag: d.tag(c), grid: d.grids[0][c]}
	own.was, own.is = d.views(c)
	if step > 0 {
		own.arrows, own.caption = d.f.Steps[step-1].Arrows, d.f.Steps[step-1].Words
	}
	if step > 0 && step == d.cause.Step && d.cause.Text != "" {
		own.caption = "Cause: " + d.cause.Text
	}
	switch {
	case d.c != nil:
		own.heading = "Under " + d.c.Label(0)
		s.panels = []panel{own, s.otherPanel(c)}
		s.describe(row)
	case row.From < row.To:
		own = panel{heading: "After", tag: d.tag(column{row.From, step}), was: d.f.Frame(row.From - 1).View, is: own.is}
		own.grid = s.ledger(step).Grid(own.was, own.is)
		s.panels = []panel{s.earlierPanel(row.From), own}
	case step > 0:
		own.heading, s.caption, own.caption = "After", own.caption, ""
		s.panels = []panel{s.earlierPanel(step), own}
	default:
		s.panels = []panel{own}
	}
	return s
}

func slideTitle(row contrast.Row) string {
	switch {
	case row.To == 0:
		return "Initial state"
	case row.Steps == contrast.FinalSteps:
		return english.Capital(row.Event)
	case row.From < row.To:
		return fmt.Sprintf("Steps %d to %d: %s", row.From, row.To, row.Event)
	}
	return fmt.Sprintf("Step %d: %s", row.To, row.Event)
}

// describe gives both panels the outcomes of a row, and moves a caption that they share below them.
func (s *slide) describe(row contrast.Row) {
	isSummary := row.From < row.To || row.Steps == contrast.FinalSteps
	for side := range s.panels {
		x := &s.panels[side]
		if row.Differs() {
			x.outcome = row.Outcomes[side]
		}
		if isSummary { // The last step does not stand for the whole row.
			x.caption, x.arrows, x.was = "", nil, x.is
		}
	}
	if first, second := &s.panels[0], &s.panels[1]; first.caption == second.caption {
		s.caption, first.caption, second.caption = first.caption, "", ""
	}
	if isSummary && !row.Differs() && row.Outcomes[0] != "" {
		s.caption = "In both runs: " + row.Outcomes[0] + "."
	}
}

// relevantFields returns the fields that the property, the cause or the fix mentions, and those in which the runs first differ.
// The comparison may be nil.
func relevantFields(f *traces.File, c *traces.Comparison) map[string]string {
	text := f.Property.Doc + " " + f.Property.Witness + " " + explanation.OfTrace(f).Cause.Text + " " + strings.Join(tell.Closed(f), " ")
	fields := storyboard.Fields(f, c)
	for name := range fields {
		subject, _, _ := strings.Cut(name, " of ")
		isField := func(x traces.Change) bool { return x.Field == name }
		differsFirst := c != nil && c.Parting >= 0 && slices.ContainsFunc(c.Pairs[c.Parting].Changes, isField)
		if !differsFirst && !speaksOf(text, subject) {
			delete(fields, name)
		}
	}
	return fields
}

// isNoise reports whether the cluster picture would omit a field of a lane without a log.
func (s *slide) isNoise(v model.View, lane, field string) bool {
	painter := stateview.Painter{Show: s.shown, Brief: true}
	for _, node := range painter.Next(v, nil).Nodes {
		if node.Name == lane {
			return !slices.ContainsFunc(node.Facts, func(f stateview.Fact) bool { return f.Name == field })
		}
	}
	return false
}

// earlierPanel returns the state before a step, without the changes of the previous step.
func (s *slide) earlierPanel(step int) panel {
	view := s.f.Frame(step - 1).View
	return panel{heading: "Before", was: view, is: view, grid: s.ledger(step-1).Grid(view, view)}
}

// ledger returns the records that are committed up to a step.
func (s *slide) ledger(step int) *stateview.Ledger {
	ledger := &stateview.Ledger{}
	for i := 0; i <= step && s.logs; i++ {
		ledger.Add(s.f.Frame(i).View)
	}
	return ledger
}

// otherPanel returns the result of a step in the second run.
func (s *slide) otherPanel(c column) panel {
	pair := &s.c.Pairs[c.to]
	other := panel{heading: "Under " + s.c.Label(1), side: 1, grid: s.grids[1][c]}
	other.was, other.is = s.otherViews(c)
	other.tag = s.otherTag(c)
	for i := range pair.Extra {
		other.caption += "First, " + pair.Extra[i].Title + ". "
	}
	if pair.Other != nil {
		other.arrows, other.caption = pair.Other.Arrows, other.caption+pair.Other.Words
	}
	return other
}

// draw draws the slide on a canvas of the given width, and returns the height that it needs.
func (s *slide) draw(p *pen, width int) int {
	y := 4
	for _, line := range breakText(s.title, (width-2*slideMargin)/headingText.letter, 3) {
		y += 24
		p.text("h1", slideMargin, y, line)
	}
	y += 10
	bands := s.slideBands()
	height := bands[len(bands)-1].bottom() + 4
	bottom := y + height
	for i, x := range s.panels {
		fmt.Fprintf(p, `<g transform="translate(%d %d)">`, slideMargin+i*(s.width+slideMargin), y)
		p.rect("card", 0, 0, s.width, height, 8)
		s.drawPanel(p, x, bands)
		below := paragraph(p, "p nt", x.outcome, 0, height, s.width*7/8) // Bold letters are wider.
		bottom = max(bottom, y+paragraph(p, "p", x.caption, 0, below, s.width))
		p.WriteString("</g>\n")
	}
	if s.caption != "" && bottom > y+height { // The panels have their own captions.
		bottom += 8
	}
	return paragraph(p, "p", s.caption, slideMargin, bottom, width-2*slideMargin) + slideMargin
}

// paragraph draws text below y, and returns its last baseline.
func paragraph(p *pen, class, text string, x, y, width int) int {
	const letterWidth = 6.7 // of the class p
	for _, line := range breakText(text, int(float64(width)/letterWidth), maxCaptionLines) {
		y += 16
		p.text(class, x, y, line)
	}
	return y
}

// slideBands lays out the lanes that have any content, at the same height in all panels.
func (s *slide) slideBands() (bands []band) {
	y := 22
	for _, x := range s.panels {
		y = max(y, 8+textHeight*len(s.headingLines(x)))
	}
	for _, name := range s.lanes {
		b := band{name: name, y: y}
		for _, x := range s.panels {
			b.log, b.lines = b.log || x.grid[name] != nil, max(b.lines, s.linesIn(x.grid, name))
		}
		for _, x := range s.panels {
			b.texts = max(b.texts, len(s.bandLines(x, b)))
		}
		if b.close(false); s.notesAt(b) > 0 {
			b.height = max(b.top+b.lines*lineHeight, b.texts*textHeight) + 5
		}
		if b.log || b.texts > 0 || len(bands) == 0 {
			bands, y = append(bands, b), b.bottom()+3
		}
	}
	return bands
}

// boldLetter is an upper bound on the average width of the letters in a heading or a tag.
const boldLetter = 7.6

// headingLines returns the heading of a panel, which leaves room for the whole tag.
func (s *slide) headingLines(x panel) []string {
	return whole(x.heading, int(float64(s.width-2*columnMargin)/boldLetter)-term.Width(x.tag.text)-1)
}

func (s *slide) drawPanel(p *pen, x panel, bands []band) {
	for n, line := range s.headingLines(x) {
		p.text("ti", columnMargin, 15+n*textHeight, line)
	}
	p.text(x.tag.class+" en", s.width-columnMargin, 15, x.tag.text)
	for _, b := range bands {
		was, is := view.Lane(x.was, b.name), view.Lane(x.is, b.name)
		p.rect("band", 3, b.y, s.width-6, b.height, 6)
		if b.log {
			s.narrowed(cmp.Or(s.logWidth, s.width)).replica(p, b, was, is, x.grid, -1)
		} else {
			p.text("ln", columnMargin, b.y+13, b.name)
		}
		top := b.textAt()
		if s.notesAt(b) > 0 {
			top = b.y + 13
		}
		for n, line := range s.bandLines(x, b) {
			p.text(line.class, s.notesAt(b)+columnMargin, top+n*textHeight, line.text)
		}
	}
	for n, a := range x.arrows {
		from := slices.IndexFunc(bands, func(b band) bool { return b.name == a.From })
		to := slices.IndexFunc(bands, func(b band) bool { return b.name == a.To })
		if from >= 0 && to >= 0 {
			s.arrow(p, "", s.arrowAt(n), bands[from].bottom()-10, bands[from], bands[to])
		}
	}
}

// stateLines returns the notes of a replica, or the fields of any other lane. A slide has no
// earlier step, so it includes the unchanged values. They are faded.
func (s *slide) stateLines(x panel, name string) (lines []tag) {
	items := func(v model.View) (items []string) {
		lane := view.Lane(v, name)
		if lane.Log != nil {
			items = s.notes.Replica(v, name)
		}
		for _, f := range lane.Fields {
			if f.Kind == model.TLAValue && lane.Log == nil {
				items = append(items, term.Clip(f.Name+" = "+f.Value, maxFormula))
			} else if lane.Log == nil && f.Value != "" && !s.isNoise(v, name, f.Name) {
				items = append(items, term.Clip(fieldText(f.Name, f.Value), maxFormula))
			}
		}
		for _, t := range s.durabilityLines(x.side, lane) {
			items = append(items, t.text)
		}
		return items
	}
	var changed, unchanged []string
	before := items(x.was)
	for _, item := range items(x.is) {
		if slices.Contains(before, item) {
			unchanged = append(unchanged, item)
		} else {
			changed = append(changed, item)
		}
	}
	for _, line := range s.packed(changed) {
		lines = append(lines, s.tags("nt", line)...)
	}
	for _, line := range s.packed(unchanged) {
		lines = append(lines, s.tags("dm", line)...)
	}
	return lines
}

// sentLines returns the messages that a lane sends.
func (s *slide) sentLines(x panel, name string) (lines []tag) {
	for _, a := range x.arrows {
		if a.From == name {
			lines = append(lines, s.tags("ms", "to "+a.To+": "+a.Text)...)
		}
	}
	return lines
}
