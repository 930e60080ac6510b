package compare

// This file words the differences between an edited module and its original.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/modes"
	"mc/model"
	"mc/traces/explanation/page"
)

// changes summarizes the differences from the original module.
func (t Table) changes() (answer string, status page.Verdict) {
	counts := map[model.Verdict]int{}
	for _, c := range t.Cells() {
		for _, g := range c.Guarantees() {
			if c.Changed(g) || c.Result(g).Verdict == model.Vacuous {
				counts[c.Result(g).Verdict]++
			}
		}
	}
	added, removed := counts[model.Violated], counts[model.Holds]
	switch {
	case counts[model.Vacuous] > 0:
		return fmt.Sprintf("Your edit makes %s vacuous, adds %s and removes %s",
			english.Count(counts[model.Vacuous], "result"), t.failures(added, model.Violated), numberOrNone(removed)), page.Fails
	case added > 0:
		return fmt.Sprintf("Your edit adds %s and removes %s", t.failures(added, model.Violated), numberOrNone(removed)), page.Fails
	case removed > 0:
		return fmt.Sprintf("Your edit removes %s and adds none", t.failures(removed, model.Holds)), page.OK
	case !t.Complete():
		return "Your edit changes the verdict of no complete cell", page.Incomplete
	}
	return "Your edit changes no verdict", page.OK
}

// failures describes the n results that an edit has changed to a verdict. A cell, and its row, can have several of them.
func (t Table) failures(n int, now model.Verdict) string {
	cells := 0
	for _, c := range t.Cells() {
		if slices.ContainsFunc(c.Guarantees(), func(g modes.Guarantee) bool { return c.Changed(g) && c.Result(g).Verdict == now }) {
			cells++
		}
	}
	if cells == n {
		return english.Count(n, "failure")
	}
	return english.Count(n, "failure") + " in " + english.Count(cells, "case")
}

func numberOrNone(n int) string {
	if n == 0 {
		return "none"
	}
	return fmt.Sprint(n)
}

// changedCells prints the results that differ from those of the original, are incomplete, or have a footnote.
// The guarantees of a cell share a row if they have the same results.
func (p *printer) changedCells(t Table) {
	var rows [][]entry
	for column := range t[0] {
		for _, cells := range t {
			rows = append(rows, p.changedResults(t, cells[column])...)
		}
	}
	if rows != nil {
		heading := []entry{{text: "  Mode"}, {text: "Faults"}, {text: "Original"}, {text: "Your edit"}, {text: "Invariants"}}
		p.grid(append([][]entry{heading}, rows...))
	}
}

// changedResults returns the rows of changedCells for one cell.
func (p *printer) changedResults(t Table, c *Cell) (rows [][]entry) {
	for _, g := range c.Guarantees() {
		before, now := p.result(c.Original, c.Original.Result(g)), p.editedResult(c, g)
		isPlain := now.text == string(page.Holds) || now.text == string(page.Fails)
		if isPlain && before == now {
			continue
		}
		row := []entry{{text: "  " + c.Column()}, {text: t.label(c)}, before, now}
		last := len(row)
		if i := slices.IndexFunc(rows, func(other []entry) bool { return slices.Equal(other[:last], row) }); i >= 0 {
			rows[i][last].text += ", " + c.Property(g)
		} else {
			rows = append(rows, append(row, entry{text: c.Property(g)}))
		}
	}
	return rows
}

// sharedNotes returns the notes that apply to every cell.
func (t Table) sharedNotes() []string {
	return slices.DeleteFunc(t[0][0].Notes(), func(note string) bool {
		return slices.ContainsFunc(t.Cells(), func(c *Cell) bool { return !slices.Contains(c.Notes(), note) })
	})
}

// editedResult returns the entry for the verdict of an edit, with a footnote if the edit may pass only because it does less.
func (p *printer) editedResult(c *Cell, g modes.Guarantee) entry {
	now := c.Result(g)
	e := p.result(c, now)
	if now.Verdict == model.Vacuous {
		e.text += p.note(c.stalled)
	}
	if lost := c.lostActions(); len(lost) > 0 && (now.Verdict == model.Holds || now.Verdict == model.Vacuous) {
		e.text += p.note("The original takes these actions here, but the edit never can: " + strings.Join(lost, ", ") + ".")
	}
	return e
}

// withOriginal returns the entry of a cell. It starts with the result of the original module, if that differs.
func (p *printer) withOriginal(c *Cell, g modes.Guarantee) entry {
	if c.Original == nil {
		return p.result(c, c.Result(g))
	}
	e, was, now := p.editedResult(c, g), c.Original.Result(g), c.Result(g)
	notes := len(p.notes)
	switch before := p.result(c.Original, was); {
	case before.text == e.text, was.Verdict == model.Holds && strings.HasPrefix(e.text, before.text+" ["):
	case was.Trace != nil && now.Trace != nil:
		p.notes = p.notes[:notes] // The entry has only the length of the original's trace, and none of its footnotes.
		e.text = strings.Replace(e.text, "(", fmt.Sprintf("(%d => ", len(was.Trace.Steps)), 1)
	default:
		e.text = before.text + " => " + e.text
	}
	return e
}
