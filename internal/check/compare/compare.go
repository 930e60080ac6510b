// Package compare checks the modes of a protocol against faults, and prints the results.
//
// [Plan] lists the cells of the table, and [Table.Run] searches them.
package compare

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// Cell is one mode or release under one set of faults.
type Cell struct {
	*modes.Scenario

	// Report is nil until the cell has run. Report.Trace is then the counterexample, if there is one.
	Report *report.Report
	Target load.Target // set by Table.Load

	// Explain makes Table.Run give each counterexample its title and its fix, as mc check does.
	Explain bool
	// VerdictsOnly lets Table.Run use any counterexample, and the verdicts of other rows.
	VerdictsOnly bool
	// Commands builds the commands that the omissions of a predicate name. It may be nil.
	Commands check.Commands

	// Objection, if set, says why the model failed the guard of Table.Cite.
	Objection string

	guarded bool         // the model has passed the guard of the theorem about the cell
	request *load.Target // that produced Report
	proved  bool         // Table.Prove has checked that theorem
	uncited string       // if set, the sentence that says why the theorem about the cell does not apply

	// Predicates has the predicates, the fairness and the changed constants of Table.SetPredicates, as the user wrote them.
	Predicates load.Overrides

	// Table.LoadModule sets these fields.
	Module   string
	Settings map[string]string // the constants that differ from the module's configuration
	Original *Cell             // the same cell of the module that Module is a copy of; may be nil

	stalled     string // if set, the sentence that says why the guarantees of Module are vacuous
	mayProgress bool   // the search for progress has no verdict
	unfinished  bool   // a limit or an interrupt ended the search for progress
}

// Table has a row for each set of faults, and a column for each mode or release.
type Table [][]*Cell

// Plan returns a table whose cells have not run. Without columns, the table has every mode.
// If values names a fault, the table has only that row.
func Plan(host load.Host, columns []modes.Question, values map[string]int) (Table, error) {
	catalog, _, err := host.Modes()
	if err != nil {
		return nil, err
	}
	return PlanWith(catalog, host.OptionPrefix, columns, values)
}

// PlanWith is Plan for a given catalog. In errors, prefix precedes the name of an option.
func PlanWith(catalog *modes.Catalog, prefix string, columns []modes.Question, values map[string]int) (Table, error) {
	if len(columns) == 0 {
		for _, name := range catalog.Names() {
			columns = append(columns, modes.Question{Mode: name})
		}
	}
	sizes, err := catalog.Scenario(modes.Question{Values: values}, prefix)
	if err != nil {
		return nil, err
	}
	rows := sizes.Rows()
	if len(rows) == 0 || catalog.NamesFault(modes.Question{Values: values}) {
		rows = []map[string]int{{}}
	}
	table := make(Table, len(rows))
	for i, faults := range rows {
		for _, q := range columns {
			q.Values = collect.Merged(faults, values)
			s, err := catalog.Scenario(q, prefix)
			if err != nil {
				return nil, err
			}
			if !slices.ContainsFunc(table[i], func(c *Cell) bool { return c.Name() == s.Name() }) {
				table[i] = append(table[i], &Cell{Scenario: s})
			}
		}
	}
	return table, nil
}

// Cells returns the cells row by row.
func (t Table) Cells() []*Cell { return slices.Concat(t...) }

// Targets returns the loaded specs of the cells.
func (t Table) Targets() (targets []load.Target) {
	for _, c := range t.Cells() {
		targets = append(targets, c.Target)
	}
	return targets
}

// Searches returns the cells, each followed by its original if it has one.
func (t Table) Searches() (cells []*Cell) {
	for _, c := range t.Cells() {
		if cells = append(cells, c); c.Original != nil {
			cells = append(cells, c.Original)
		}
	}
	return cells
}

// Load resolves the spec of every cell.
func (t Table) Load(ctx context.Context, host load.Host, search explorer.Options) (err error) {
	loader := load.New(host, load.Request{Search: search})
	for _, c := range t.Cells() {
		loader.Question, loader.Overrides = &modes.Question{Release: c.Release, Values: c.Given}, c.Predicates
		if c.Mode != nil {
			loader.Question.Mode = c.Mode.Name
		}
		if c.Target, err = loader.One(ctx, "compare"); err != nil {
			return err
		}
		c.Scenario = cmp.Or(c.Target.Scenario, c.Scenario)
	}
	return nil
}

// Substitutions returns a note for each release of a loaded table that mc does not know, with the one that it checks instead.
func (t Table) Substitutions() (notes []string) {
	for _, c := range t.Cells() {
		if c.Release != "" && strings.Contains(c.Target.Spec.Taken, check.Substitution) {
			notes = collect.AppendNew(notes, c.Target.Spec.Asked+": "+c.Target.Spec.Taken)
		}
	}
	return notes
}

// SearchError is the failure of the search of a cell.
type SearchError struct {
	Cell string
	Err  error
}

func (e *SearchError) Error() string { return e.Cell + ": " + e.Err.Error() }

// Result returns the result for a guarantee. Its verdict is holds, violated or inconclusive,
// or vacuous for an edited module that makes no progress and for a predicate that the search cannot test.
func (c *Cell) Result(g modes.Guarantee) report.Property {
	if c.Report != nil {
		for _, p := range c.Report.Outcome.Properties {
			if p.Name != c.Property(g) {
				continue
			}
			if c.HasPredicates() && (p.Verdict == model.Vacuous || p.Kind.Temporal() && p.Verdict == model.HoldsWithinBounds) {
				return p
			}
			if p = c.decide(p); p.Verdict == model.Holds || p.Verdict == model.Violated {
				if c.stalled != "" && p.Verdict == model.Holds {
					p.Verdict = model.Vacuous
				}
				return p
			}
		}
	}
	return report.Property{Name: c.Property(g), Verdict: model.Inconclusive}
}

// decide returns the result that decides the guarantee of a property, in a cell that has run.
func (c *Cell) decide(p report.Property) report.Property {
	return modes.DecideGuarantee(c.Catalog.Profile.Conjuncts, c.Report.Outcome.Properties, p)
}

// count returns the number of guarantees with a verdict.
func (c *Cell) count(v model.Verdict) (n int) {
	for _, g := range c.Guarantees() {
		if c.Result(g).Verdict == v {
			n++
		}
	}
	return n
}

// Complete reports whether every cell has a verdict on every property.
func (t Table) Complete() bool { return !slices.ContainsFunc(t.Searches(), (*Cell).isIncomplete) }

// Stopped reports whether a cell is incomplete because of a limit, and not because of a gap or a theorem that does not apply.
func (t Table) Stopped() bool {
	return slices.ContainsFunc(t.Searches(), func(c *Cell) bool { return c.uncited == "" && c.isStopped() })
}

func (c *Cell) isIncomplete() bool {
	return c.isStopped() || slices.ContainsFunc(c.Report.Outcome.Properties, func(p report.Property) bool { return c.hasGap(c.decide(p)) })
}

func (c *Cell) isStopped() bool {
	isOpen := func(p report.Property) bool { return c.isOpen(c.decide(p)) }
	return c.Report == nil || c.unfinished || slices.ContainsFunc(c.Report.Outcome.Properties, isOpen)
}

// HasUntestedProperty reports whether every cell lacks a setting that one predicate needs, or a fair run for one claim.
// A predicate about a fault is vacuous in the rows without that fault, which is no gap.
func (t Table) HasUntestedProperty() bool {
	return slices.ContainsFunc(t[0][0].Guarantees(), func(g modes.Guarantee) bool {
		isTested := func(c *Cell) bool {
			p := c.Result(g)
			return p.Verdict != model.Vacuous || len(p.Lacks) == 0 && !p.Kind.Temporal()
		}
		return !slices.ContainsFunc(t.Cells(), isTested)
	})
}

// HasOmissions reports whether a cell leaves something out, or is vacuous.
func (t Table) HasOmissions() bool {
	return slices.ContainsFunc(t.Cells(), func(c *Cell) bool {
		isVacuous := c.stalled != "" || c.count(model.Vacuous)+c.count(model.HoldsWithinBounds) > 0
		return isVacuous || c.Report != nil && len(c.Report.Outcome.Omissions().Gaps(judge.Options{Strict: true})) > 0
	})
}

// hasGap reports whether a property lacks a trace, and has an omission that keeps mc check from passing it.
func (c *Cell) hasGap(p report.Property) bool {
	return p.Trace == nil && len(c.Report.Outcome.Omissions().Of(p.Name).Gaps(judge.Options{})) > 0
}

// isOpen reports whether a limit left a property without a verdict. A module's constraint is such a limit.
func (c *Cell) isOpen(p report.Property) bool {
	return p.Verdict == model.Inconclusive || c.Module != "" && p.Verdict == model.HoldsWithinBounds ||
		p.Trace == nil && len(c.Report.Outcome.Cut.Reasons) > 0
}

// IsCovered reports whether the cell meets the conditions of a theorem. No theorem covers a cell that
// has a violation, or that checks a property other than the guarantees.
func (c *Cell) IsCovered() bool {
	foundNoViolation := c.Report != nil && c.Report.Trace() == nil
	if !foundNoViolation || c.uncited != "" {
		return false
	}
	var checked []string
	for _, p := range c.Report.Outcome.Properties {
		checked = append(checked, p.Name)
	}
	return c.Proves(checked)
}

// Example returns the first failing cell of some column, which the answer names, and the cell to its right.
// It prefers a cell whose neighbor passes. Either result may be nil.
func (t Table) Example() (cell, next *Cell) {
	best, hasFailed := -1, map[int]bool{}
	for _, row := range t {
		for i, c := range row {
			if hasFailed[i] || c.count(model.Violated) == 0 {
				continue
			}
			hasFailed[i] = true
			var right *Cell
			score := 0
			if i+1 < len(row) {
				right = row[i+1]
				score = c.contrast(right)
			}
			if score > best {
				best, cell, next = score, c, right
			}
		}
	}
	return cell, next
}

// contrast counts the properties that hold in the cell to the right of c.
// The user's predicates are independent, so only the one whose trace is shown counts.
func (c *Cell) contrast(right *Cell) int {
	if !c.HasPredicates() || c.Report == nil || c.Report.Trace() == nil {
		return right.count(model.Holds)
	}
	if right.Result(modes.Guarantee{Property: c.Report.Trace().Property.Name}).Verdict == model.Holds {
		return 1
	}
	return 0
}

// Column returns the name of the cell's mode or release.
func (c *Cell) Column() string {
	if c.Mode == nil {
		return c.Release
	}
	return c.Mode.Name
}
