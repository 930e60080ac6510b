package compare

// This file prints a table or one cell as text.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/run/internal/modes"
	"mc/term"
	"mc/traces/tell"
)

// page accumulates text.
type page struct {
	strings.Builder
	style report.Style
}

func (p *page) wrap(text string) {
	for line := range term.Wrap("", text, cmp.Or(p.style.Width, 100)) {
		fmt.Fprintln(p, line)
	}
}

// entry is the text at one position of a grid. The verdict, if any, selects its color.
type entry struct {
	text    string
	verdict model.Verdict
}

var colors = map[model.Verdict]term.Color{model.Holds: term.BoldGreen, model.Violated: term.BoldRed, model.Inconclusive: term.BoldAmber}

// grid prints aligned columns. A row with one entry is a heading.
func (p *page) grid(rows [][]entry) {
	widths := map[int]int{}
	for _, row := range rows {
		for i, e := range row[:len(row)-1] {
			widths[i] = max(widths[i], term.Width(e.text))
		}
	}
	for _, row := range rows {
		for i, e := range row {
			p.WriteString(term.Paint(p.style.Color && e.verdict != "").Text(colors[e.verdict], e.text))
			if i < len(row)-1 {
				p.WriteString(strings.Repeat(" ", widths[i]-term.Width(e.text)+2))
			}
		}
		p.WriteByte('\n')
	}
}

func (c *Cell) entry(g modes.Guarantee) entry {
	r := c.Result(g)
	e := entry{"holds", r.Verdict}
	switch r.Verdict {
	case model.Inconclusive:
		e.text = "incomplete"
	case model.Violated:
		e.text = fmt.Sprintf("FAILS (%s)", wording.Count(len(r.Trace.Steps), "step"))
	}
	return e
}

// mark returns the sign of the footnote on a weakened guarantee, or "".
func (c *Cell) mark(g modes.Guarantee) string {
	if c.Property(g) != g.Property {
		return " *"
	}
	return ""
}

func (p *page) footnotes(cells ...*Cell) {
	for _, g := range cells[0].Catalog.Guarantees {
		if slices.ContainsFunc(cells, func(c *Cell) bool { return c.mark(g) != "" }) {
			p.wrap("* " + g.Weaker.Note)
		}
	}
	for _, m := range cells[0].Catalog.Modes {
		passes := func(c *Cell) bool {
			return c.Mode != nil && c.Mode.Name == m.Name && c.count(model.Holds) == len(c.Catalog.Guarantees)
		}
		if m.Warning != "" && slices.ContainsFunc(cells, passes) {
			p.wrap(m.Warning)
		}
	}
	for _, b := range cells[0].Catalog.Bounds {
		if b.Warning != "" && slices.ContainsFunc(cells, func(c *Cell) bool { return c.count(model.Holds) > 0 && c.reached(b) }) {
			p.wrap(b.Warning)
		}
	}
}

// reached reports whether a bound alone prevented a step of the cell's search.
func (c *Cell) reached(bound modes.Bound) bool {
	for _, b := range c.Report.Outcome.Budgets {
		if wording.Constant(c.Catalog.Model, b.Constant) == bound.Name {
			return b.Stopped > 0
		}
	}
	return false
}

// chosenBounds describes the bounds that the user did not choose.
func (c *Cell) chosenBounds() string {
	var limits []string
	for _, chosen := range c.Catalog.Bounds {
		for _, b := range c.Report.Outcome.Budgets {
			if b.Limit > 0 && wording.Constant(c.Catalog.Model, b.Constant) == chosen.Name {
				limits = append(limits, fmt.Sprintf("%s <= %d", b.Constant, b.Limit))
			}
		}
	}
	if counts := wording.Counts(c.Catalog.Model, limits); counts != nil {
		limits = counts
	}
	return strings.Join(limits, ", ")
}

// Row describes the faults of the cell.
func (c *Cell) Row() string { return cmp.Or(strings.Join(c.Faults(), " + "), "no further fault") }

// Text returns the table, with one section for each guarantee. The first cell must have run.
func (t Table) Text(style report.Style) string {
	p, first := &page{style: style}, t[0][0]
	p.wrap("Bounds: " + strings.Join(first.Sizes(), ", "))
	p.wrap("mc also allows: " + first.chosenBounds())
	for _, row := range t {
		if c := row[0]; c.Report != nil && c.chosenBounds() != first.chosenBounds() {
			p.wrap("With " + c.Row() + ": " + c.chosenBounds())
		}
	}
	rows := [][]entry{{{}}, {{}}}
	for _, c := range t[0] {
		rows[1] = append(rows[1], entry{text: c.Column()})
	}
	for _, g := range first.Catalog.Guarantees {
		rows = append(rows, []entry{{text: g.Text}})
		for _, cells := range t {
			row := []entry{{text: "  " + cells[0].Row() + cells[0].mark(g)}}
			for _, c := range cells {
				row = append(row, c.entry(g))
			}
			rows = append(rows, row)
		}
	}
	p.grid(rows)
	p.footnotes(t.Cells()...)
	rows = [][]entry{{{}}}
	for _, c := range t[0] {
		if c.Mode != nil {
			rows = append(rows, []entry{{text: c.Mode.Name}, {text: c.Mode.Summary}})
		}
	}
	if p.grid(rows); len(rows) > 1 {
		p.WriteByte('\n')
	}
	return p.String()
}

// Text returns the verdicts of a cell that has run, and its first counterexample.
func (c *Cell) Text(style report.Style) (string, error) {
	p, r := &page{style: style}, c.Report
	fmt.Fprintln(p, c.headline())
	if c.Mode != nil {
		p.wrap("Mode: " + c.Mode.Summary)
	} else {
		p.wrap("Release: " + r.Subject.Setup)
	}
	p.wrap("Bounds: " + strings.Join(append(c.Sizes(), c.Faults()...), ", "))
	p.wrap("mc also allows: " + c.chosenBounds())
	rows := [][]entry{{{}}}
	for _, g := range c.Catalog.Guarantees {
		rows = append(rows, []entry{{}, c.entry(g), {text: g.Text + c.mark(g)}})
	}
	p.grid(rows)
	p.footnotes(c)
	p.WriteByte('\n')
	if f := r.Trace(); f != nil {
		o := tell.Options{Color: style.Color, Width: style.Width, Unicode: true, Unfolded: true, Whole: r.Advice.Whole(r, f)}
		if f.Closed != nil {
			o.Compare = r.Advice.Compare(r, f)
		}
		if err := tell.Brief(p, f, o); err != nil {
			return "", err
		}
		p.WriteByte('\n')
	}
	if r.Outcome.Exhaustive {
		p.wrap(fmt.Sprintf("mc searched all %d states within these bounds. It did not try other faults.", r.Outcome.States.Distinct))
	}
	// The bounds disable some actions on purpose, so those need no warning.
	outcome, quiet := *r.Outcome, *r
	outcome.Actions, quiet.Outcome = nil, &outcome
	for _, warning := range quiet.Warnings() {
		fmt.Fprintln(p, "warning:", warning)
	}
	return p.String(), nil
}

func (c *Cell) headline() string {
	total := wording.Count(len(c.Catalog.Guarantees), "guarantee")
	text := fmt.Sprintf("%d of %s hold", c.count(model.Holds), total)
	if n := c.count(model.Violated); n > 0 {
		text = fmt.Sprintf("%d of %s violated", n, total)
	} else if c.count(model.Inconclusive) > 0 {
		text = "incomplete, no verdict"
	}
	text = c.Subject() + ": " + text + c.Report.Outcome.Omissions().Suffix()
	if code := c.Report.Exit; code != nil {
		text += fmt.Sprintf(" (exit %d)", *code)
	}
	return text
}
