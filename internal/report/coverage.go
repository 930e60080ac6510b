package report

import (
	"fmt"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/model"
	"mc/traces/explanation/page"
)

// coverage is the table of rules with what each came to, and what else a run
// tells of how much of the model it came to. Which rules never fired, and which
// premises were never true, is said by the warnings.
func (t *writer) coverage() {
	o := t.Outcome
	t.Printf("\ncoverage of %s", english.Count(o.States.Distinct, "state"))
	if n := o.Cut.Frontier; n > 0 {
		t.Printf(" found, %d of them explored", o.States.Distinct-min(n, o.States.Distinct))
	}
	t.Printf(" (%s)\n", t.extent())
	t.actions()
	for _, line := range o.covered() {
		t.Printf("%s\n", line)
	}
	t.conjuncts()
}

// conjuncts is the table of the conjuncts of a TLA+ specification.
func (t *writer) conjuncts() {
	const maxText = 60
	c, rule, never := t.Outcome.Coverage, "", uint64(0)
	if c.ConjunctsOmitted != "" {
		t.Printf("conjunct coverage is incomplete: %s\n", c.ConjunctsOmitted)
	}
	if len(c.Conjuncts) == 0 {
		return
	}
	table := page.Table{{}, {"evaluated", "true", "line", "conjunct"}}
	for _, one := range c.Conjuncts {
		if one.Rule != rule {
			rule = one.Rule
			table.Add(rule)
		}
		mark := ""
		if one.Evaluated == 0 {
			mark = "  <- never evaluated"
		} else if one.True == 0 {
			mark = "  <- never true"
		}
		if one.True == 0 {
			never++
		}
		table.Add(one.Evaluated, one.True, one.Location, strings.Repeat("  ", one.Depth)+term.Clip(one.Text, maxText)+mark)
	}
	t.Table("", table, 2)
	seen := t.Outcome.seen()
	if c.ConjunctsOmitted != "" {
		seen = "in the counted states"
	} else if t.Outcome.Deadlocks == 0 && slices.ContainsFunc(t.Outcome.Properties, func(p Property) bool { return p.Kind == model.Deadlock && p.Verdict == model.Violated }) {
		seen += " and the deadlock"
	}
	t.Printf("conjuncts that were never true %s: %d of %d\n", seen, never, len(c.Conjuncts))
}

// depths are the levels of the states that a rule led out of, from the first to
// the last; a dash where it led out of none, or where there are no levels.
func depths(r explorer.RuleCoverage) string {
	switch {
	case r.First == 0:
		return "-"
	case r.First == r.Last:
		return fmt.Sprint(r.First)
	}
	return fmt.Sprintf("%d..%d", r.First, r.Last)
}

// covered says of rules, premises and budgets what the table has no column for.
func (o *Outcome) covered() (lines []string) {
	var held, premises, silent []string
	for _, r := range o.Coverage.Rules {
		if !r.Absent && r.Enabled == 0 && r.Stopped > 0 {
			held = append(held, r.Rule)
		}
	}
	for _, p := range o.Coverage.Premises {
		premises = append(premises, fmt.Sprintf("%s in %s", p.Property, english.Count(p.True, "state")))
	}
	for _, b := range o.Budgets {
		if b.Limit > 0 && b.Stopped+b.Jointly == 0 {
			silent = append(silent, limited(b))
		}
	}
	if len(held) > 0 {
		lines = append(lines, "actions that were never taken because a bound blocked them: "+strings.Join(held, ", "))
	}
	if len(premises) > 0 {
		lines = append(lines, fmt.Sprintf("how often each property's precondition was true: %s", strings.Join(premises, ", ")))
	}
	if len(silent) > 0 && o.bounds() == "" { // which would have said so
		lines = append(lines, "limits that blocked no step "+o.seen()+": "+strings.Join(silent, ", "))
	}
	return lines
}

// seen is as much of the space as was looked at.
func (o *Outcome) seen() string {
	if o.Exhaustive {
		return "in the complete state space"
	}
	return "in the explored states"
}

// coverage in a result.
type coverage struct {
	Rules    map[string]ruleCoverage `json:"rules"`
	Premises map[string]uint64       `json:"premises,omitempty"`

	Conjuncts        []explorer.ConjunctCoverage `json:"conjuncts,omitempty"`
	ConjunctsOmitted string                      `json:"conjuncts_omitted,omitempty"`
}

type ruleCoverage struct {
	Enabled uint64   `json:"enabled"`
	Stopped uint64   `json:"stopped"`
	First   int      `json:"first,omitempty"`
	Last    int      `json:"last,omitempty"`
	Fired   []uint64 `json:"fired,omitempty"`
	New     []uint64 `json:"new,omitempty"`
}

// coverageByName is nil if none was asked for.
func (o *Outcome) coverageByName() *coverage {
	if o.Coverage == nil {
		return nil
	}
	c := &coverage{Rules: map[string]ruleCoverage{}, Premises: map[string]uint64{},
		Conjuncts: o.Coverage.Conjuncts, ConjunctsOmitted: o.Coverage.ConjunctsOmitted}
	for _, r := range o.Coverage.Rules {
		if !r.Absent {
			c.Rules[r.Rule] = ruleCoverage{r.Enabled, r.Stopped, r.First, r.Last, r.Fired, r.New}
		}
	}
	for _, p := range o.Coverage.Premises {
		c.Premises[p.Property] = p.True
	}
	return c
}
