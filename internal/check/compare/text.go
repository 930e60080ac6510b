package compare

// This file prints the rows and the footnotes of a table.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/internal/check"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces/explanation/page"
)

// printer accumulates text.
type printer struct {
	page.Writer
	details bool // a failure has its length and its raised bounds, and an omission its explanation

	notes []string // the footnotes with numbers

	omissions map[string]string // for predicates, the footnote of each omission by its text
}

// entry is the text at one position of a grid. The verdict, if any, selects its color.
type entry struct {
	text    string
	verdict model.Verdict
}

// grid prints aligned columns. A row with one entry is a heading.
func (p *printer) grid(rows [][]entry) {
	table := make(page.Table, len(rows))
	for i, row := range rows {
		for _, e := range row {
			table[i] = append(table[i], term.Paint(p.Color && e.verdict != "").Text(page.Of(e.verdict).Color(), e.text))
		}
	}
	p.Table("", table, 0)
}

// result returns the entry for the verdict on a property, with a footnote for each omission.
func (p *printer) result(c *Cell, r report.Property) entry {
	e := entry{string(page.Of(r.Verdict)), r.Verdict}
	switch {
	case c.uncited != "" && r.Trace == nil:
		return entry{string(page.Incomplete) + p.note(c.uncited), model.Inconclusive}
	case c.Report != nil && c.hasGap(r):
		e = entry{string(page.Incomplete), model.Inconclusive}
	case c.Report == nil || c.isOpen(r):
		return entry{string(page.Incomplete), model.Inconclusive}
	case c.isCited():
		e.text = string(page.Proved)
	}
	if r.Trace != nil && p.details {
		if e.text += fmt.Sprintf(" (%s)", english.Count(len(r.Trace.Steps), "step")); r.Wider != nil {
			var bounds []string
			for _, k := range r.Wider.Changed {
				bounds = append(bounds, k.Name+"="+k.Value)
			}
			e.text += p.note("mc found this failure with " + english.List(bounds, "and") + ".")
		}
	}
	if note := c.predicateNote(r); note != "" {
		e.text += p.note(note)
	}
	if r.Verdict == model.Violated && c.Module == "" {
		return e
	}
	parts := c.Catalog.Profile.Conjuncts.Of(r.Name)
	for _, m := range c.Report.Outcome.Omissions().Notable().Except(judge.SkippedControl) {
		if m.Property == "" || slices.Contains(parts, m.Property) {
			e.text += p.note(p.omission(c, m))
		}
	}
	return e
}

// omission returns the footnote of an omission. For predicates, the details differ in their
// commands, so the first cell with the omission serves as the example.
func (p *printer) omission(c *Cell, m judge.Omission) string {
	text := cmp.Or(m.Detail, m.Text)
	switch {
	case m.Scope == judge.Gap && m.Accept != "":
		text = english.Capital(m.Text) + ". " + m.Accept
	case m.Scope != judge.Gap && !p.details:
		text = english.Capital(m.Text) + "."
	}
	if !c.HasPredicates() {
		return text
	}
	if p.omissions == nil {
		p.omissions = map[string]string{}
	}
	p.omissions[m.Text] = cmp.Or(p.omissions[m.Text], text)
	return english.Capital(p.omissions[m.Text])
}

// note adds a footnote, and returns the reference to it.
func (p *printer) note(text string) string {
	p.notes = collect.AppendNew(p.notes, text)
	return fmt.Sprintf(" [%d]", slices.Index(p.notes, text)+1)
}

// footnotes returns the note of each weakened guarantee, and then the numbered ones.
func (p *printer) footnotes(weakened []modes.Guarantee) (list []string) {
	for _, g := range weakened {
		list = append(list, "* "+g.Weaker.Note)
	}
	for i, text := range p.notes {
		list = append(list, fmt.Sprintf("[%d] %s", i+1, text))
	}
	return list
}

// chosenBounds describes the bounds that the user did not choose.
func (c *Cell) chosenBounds() string {
	var limits []string
	for _, chosen := range c.Catalog.Bounds {
		for _, b := range c.Report.Outcome.Budgets {
			if b.Limit > 0 && b.Constant == chosen.Name {
				limits = append(limits, fmt.Sprintf("%s <= %d", b.Constant, b.Limit))
			}
		}
	}
	if counts := c.Catalog.Profile.Words.Counts(limits); counts != nil {
		limits = counts
	}
	return strings.Join(limits, ", ")
}

// Row describes the faults of the cell.
func (c *Cell) Row() string { return cmp.Or(strings.Join(c.Faults(), " + "), "no crash") }

// section has the rows of the guarantees that have the same verdicts.
type section struct {
	titles [][]entry
	rows   [][]entry
}

// allCells prints every cell, and returns the guarantees that some cell weakens. Guarantees with the same verdicts share their rows.
func (p *printer) allCells(t Table) (weakened []modes.Guarantee) {
	first := t[0][0]
	var sections []section
	for _, g := range first.Guarantees() {
		title, rows := term.Visible(g.Text), p.rows(t, g)
		if slices.ContainsFunc(t.Cells(), func(c *Cell) bool { return c.Property(g) != g.Property }) {
			title, weakened = title+" *", append(weakened, g)
		}
		i := slices.IndexFunc(sections, func(s section) bool { return slices.EqualFunc(s.rows, rows, slices.Equal) })
		if i < 0 {
			i, sections = len(sections), append(sections, section{rows: rows})
		}
		sections[i].titles = append(sections[i].titles, []entry{{text: title}})
	}
	rows := t.headings()
	for _, s := range sections {
		if len(sections) > 1 {
			rows = slices.Concat(rows, s.titles, s.rows)
			continue
		}
		label := titleLabel(first, len(s.titles))
		for _, title := range s.titles {
			p.Line("  " + label + title[0].text)
			label = strings.Repeat(" ", len(label))
		}
		p.Gap()
		rows = append(rows, s.rows...)
	}
	p.grid(rows)
	return weakened
}

// titleLabel returns the label of the n properties to which every cell of a table applies.
func titleLabel(c *Cell, n int) string {
	one, many := "Guarantee: ", "Guarantees: "
	if c.HasPredicates() {
		one, many = "Property: ", "Properties: "
	}
	if n == 1 {
		return one
	}
	return many
}

// headings returns the rows that name the columns.
func (t Table) headings() [][]entry {
	names, details := []entry{{}}, []entry{{}}
	for i, c := range t[0] {
		if names = append(names, entry{text: c.Column()}); c.Mode != nil && c.Mode.Heading != "" {
			details = append(append(details, make([]entry, i+1-len(details))...), entry{text: c.Mode.Heading})
		}
	}
	if len(details) == 1 {
		return [][]entry{names}
	}
	return [][]entry{names, details}
}

// rows returns the verdicts on one guarantee.
func (p *printer) rows(t Table, g modes.Guarantee) (rows [][]entry) {
	for _, cells := range t {
		first := cells[0]
		if first.Module != "" && !g.If.Hold(first.Values) {
			continue
		}
		row := []entry{{text: "  " + t.label(first)}}
		for _, c := range cells {
			row = append(row, p.withOriginal(c, g))
		}
		rows = append(rows, row)
	}
	return rows
}

// scenarioNotes returns the notes of a cell that no footnote has.
func (p *printer) scenarioNotes(c *Cell) []string {
	return slices.DeleteFunc(c.Notes(), func(note string) bool { return slices.Contains(p.notes, note) })
}

// theoremNote says what the word "proved" rests on, if a cell has it.
func (t Table) theoremNote() []string {
	switch cells := t.Cells(); {
	case slices.ContainsFunc(cells, func(c *Cell) bool { return c.proved }):
		return []string{"proved: mc has proved the theorem about its TLA+ module, and has not searched this size."}
	case slices.ContainsFunc(cells, (*Cell).isCited):
		return []string{"proved: mc cites the theorem about its TLA+ module, and has not searched this size."}
	}
	return nil
}

// coverage returns the details on what the searches covered. The header has all bounds of a module.
func (t Table) coverage() (paragraphs []string) {
	if first := t[0][0]; first.Module == "" {
		paragraphs = []string{"Every row also allows " + first.chosenBounds()}
		for _, row := range t {
			if c := row[0]; c.Report != nil && c.chosenBounds() != first.chosenBounds() {
				paragraphs = append(paragraphs, "With "+c.Row()+": "+c.chosenBounds())
			}
		}
	}
	var results []report.Property
	for _, c := range t.Cells() {
		if c.Report != nil {
			results = append(results, c.Report.Outcome.Properties...)
		}
	}
	return append(paragraphs, check.Caveats(results)...)
}
