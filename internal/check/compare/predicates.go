package compare

// This file lets a table check the user's predicates in place of the guarantees.
//
// Each such cell runs its own search. No theorem covers a predicate. A counterexample need not
// apply to a row with more faults, because the faults decide which terms the model tracks.

import (
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model"
)

// SetPredicates makes each cell check the predicates of some overrides. It must precede [Table.Load].
// Without predicates, the cells check the guarantees.
func (t Table) SetPredicates(predicates load.Overrides) {
	for _, c := range t.Cells() {
		c.Predicates = predicates
	}
}

// HasPredicates reports whether the cell checks the user's predicates.
func (c *Cell) HasPredicates() bool { return c.Predicates.HasPredicates() }

// checksOnlyProgress reports whether every property of the cell is a progress claim.
func (c *Cell) checksOnlyProgress() bool { return c.HasPredicates() && len(c.Predicates.Never) == 0 }

// Guarantees returns what a loaded cell checks: its predicates, or else the guarantees of its scenario.
func (c *Cell) Guarantees() (list []modes.Guarantee) {
	if !c.HasPredicates() {
		return c.Scenario.Guarantees()
	}
	given := slices.Concat(c.Predicates.Never, c.Predicates.EventuallyAlways)
	for i, q := range c.Target.Spec.Questions {
		text := strings.ReplaceAll(q.Verb(), "-", " ") + " " + strings.Join(strings.Fields(q.Text), " ")
		if isNamed := q.Text != given[i]; isNamed {
			text = q.Name + ": " + text
		}
		list = append(list, modes.Guarantee{Property: q.Name, Text: text})
	}
	return list
}

// Notes returns the sentences that qualify the verdicts of a loaded cell.
func (c *Cell) Notes() []string {
	var sentences []string
	if !c.checksOnlyProgress() {
		sentences = c.Scenario.Untested()
	}
	if len(c.Predicates.Never) > 0 {
		sentences = append(sentences, c.Scenario.OwnNotes()...)
	}
	if len(c.Predicates.EventuallyAlways) > 0 {
		sentences = append(sentences, c.Scenario.ClaimNotes()...)
	}
	for _, g := range c.Guarantees() {
		if note := c.predicateNote(c.Result(g)); note != "" && !slices.Contains(sentences, note) {
			sentences = append(sentences, note)
		}
	}
	return sentences
}

// predicateNote returns a sentence that says why the verdict on a predicate may mean nothing, or "".
func (c *Cell) predicateNote(p report.Property) string {
	switch {
	case !c.HasPredicates():
		return ""
	case len(p.Lacks) > 0:
		return "The predicate reads a value that is untracked without " + strings.Join(p.Lacks, ", and also without ") + "."
	case p.Verdict == model.HoldsWithinBounds && !c.hasGap(p):
		return english.Capital(p.Witness) + "."
	case p.Verdict == model.Vacuous && p.Kind.Temporal():
		return "No run meets the fairness assumption."
	case p.Verdict == model.Vacuous:
		return "The search never tested the predicate, because its precondition was never true."
	}
	return ""
}

// LacksSetting reports whether a predicate of the cell reads a term that needs another setting.
func (c *Cell) LacksSetting() bool {
	return c.HasPredicates() && slices.ContainsFunc(c.Guarantees(), func(g modes.Guarantee) bool { return len(c.Result(g).Lacks) > 0 })
}
