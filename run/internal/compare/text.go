package compare

// This file prints a table as text.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/judge"
	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/run/internal/modes"
	"mc/term"
)

// page accumulates text.
type page struct {
	strings.Builder
	style report.Style

	notes []string // the footnotes with numbers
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

var colors = map[model.Verdict]term.Color{model.Holds: term.BoldGreen, model.Violated: term.BoldRed, model.Inconclusive: term.BoldAmber,
	model.Reached: term.BoldGreen, model.Unreachable: term.BoldRed, model.Vacuous: term.BoldAmber, model.HoldsWithinBounds: term.BoldAmber}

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

// result returns the entry for the verdict on a property, with a footnote for each omission.
func (p *page) result(c *Cell, r report.Property) entry {
	e := entry{strings.ReplaceAll(string(r.Verdict), "-", " "), r.Verdict}
	switch {
	case c.Report == nil || c.isOpen(r):
		return entry{"incomplete", model.Inconclusive}
	case r.Verdict == model.Violated:
		e.text = "FAILS"
	}
	if r.Trace != nil {
		e.text += fmt.Sprintf(" (%s)", wording.Count(len(r.Trace.Steps), "step"))
	}
	for _, m := range c.Report.Outcome.Omissions().Of(r.Name).Except(judge.SkippedControl) {
		e.text += p.note(cmp.Or(m.Detail, m.Text))
	}
	return e
}

// note adds a footnote, and returns the reference to it.
func (p *page) note(text string) string {
	if !slices.Contains(p.notes, text) {
		p.notes = append(p.notes, text)
	}
	return fmt.Sprintf(" [%d]", slices.Index(p.notes, text)+1)
}

// footnotes prints the note of each weakened guarantee, and then the numbered ones.
func (p *page) footnotes(weakened ...modes.Guarantee) {
	for _, g := range weakened {
		p.wrap("* " + g.Weaker.Note)
	}
	for i, text := range p.notes {
		sentences, command, found := strings.Cut(text, "\n")
		if p.wrap(fmt.Sprintf("[%d] %s", i+1, sentences)); found {
			fmt.Fprintln(p, command)
		}
	}
}

// chosenBounds describes the bounds that the user did not choose.
func (c *Cell) chosenBounds() string {
	var limits []string
	for _, chosen := range c.Catalog.Bounds {
		if n := chosen.Value(c.Values); n > 0 && c.Module != "" {
			limits = append(limits, modes.Parameter{One: chosen.One, Many: chosen.Many}.Count(n))
		}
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
func (c *Cell) Row() string { return cmp.Or(strings.Join(c.Faults(), " + "), "no crash") }

// Text returns the table, with one section for each guarantee. The first cell must have run.
func (t Table) Text(style report.Style) string {
	p, first := &page{style: style}, t[0][0]
	largest := first
	if i := slices.IndexFunc(t.Cells(), func(c *Cell) bool { return c.Report != nil && !c.FellBack }); i >= 0 {
		largest = t.Cells()[i]
	}
	sizes := largest.Sizes()
	if first.Module != "" {
		sizes = t[len(t)-1][0].Sizes()
	}
	if first.Original != nil {
		p.wrap(t.changes())
	}
	p.wrap("Bounds: " + strings.Join(sizes, ", "))
	p.wrap("Every row also allows " + first.chosenBounds())
	for _, row := range t {
		if c := row[0]; c.Report != nil && c.chosenBounds() != first.chosenBounds() {
			p.wrap("With " + c.Row() + ": " + c.chosenBounds())
		}
	}
	rows := [][]entry{{{}}, {{}}}
	for _, c := range t[0] {
		rows[1] = append(rows[1], entry{text: c.Column()})
	}
	var weakened []modes.Guarantee
	for _, g := range largest.Guarantees() {
		rows = append(rows, []entry{{text: g.Text}})
		for _, cells := range t {
			row := []entry{{text: "  " + cells[0].Row()}}
			for _, size := range cells[0].Sizes() {
				if first.Module != "" && !slices.Contains(sizes, size) {
					row[0].text += ", " + size
				}
			}
			if first.Module != "" && !g.If.Hold(cells[0].Values) {
				continue
			}
			if cells[0].Property(g) != g.Property {
				row[0].text += " *"
			}
			for _, c := range cells {
				row = append(row, p.cell(c, g, largest))
			}
			rows = append(rows, row)
		}
		if slices.ContainsFunc(t.Cells(), func(c *Cell) bool { return c.Property(g) != g.Property }) {
			weakened = append(weakened, g)
		}
	}
	p.grid(rows)
	p.footnotes(weakened...)
	if first.Module != "" {
		largest = t[len(t)-1][0]
	}
	for _, note := range largest.Notes() {
		p.wrap(note)
	}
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

// cell returns the entry for a guarantee. It marks a cell that is smaller than the table's bounds.
func (p *page) cell(c *Cell, g modes.Guarantee, largest *Cell) entry {
	e := entry{"not checked", model.Inconclusive}
	if g.If.Hold(c.Values) {
		e = p.withOriginal(p.result(c, c.Result(g)), c, g)
	}
	if c.FellBack && !largest.FellBack && e.verdict != model.Violated {
		e.text += p.note(strings.Join(c.Notes(), " "))
	}
	return e
}
