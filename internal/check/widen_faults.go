package check

// This file keeps the widening of liveness properties to the faults that their fairness assumption repairs.
// Any other fault lasts forever, so a stall after it says nothing about the protocol.

import (
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/modes"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// withoutLastingFaults returns the first outcome of a part without the bounds that its widening must keep.
// unexplored names the faults that the widening would otherwise add.
func (p widenedPart) withoutLastingFaults() (first *report.Outcome, unexplored []string) {
	catalog := modes.Of(p.Entry)
	if catalog == nil {
		return p.first, nil
	}
	first = new(*p.first)
	first.Budgets = nil
	for _, b := range p.first.Budgets {
		lasts := slices.ContainsFunc(p.first.Properties, func(property report.Property) bool {
			return passesLiveness(property) && !catalog.Liveness.Widens(b.Constant, property.Fairness)
		})
		if !lasts {
			first.Budgets = append(first.Budgets, b)
		} else if name := p.furtherFaults(b); name != "" {
			unexplored = append(unexplored, name)
		}
	}
	return first, unexplored
}

// furtherFaults names the faults that a higher bound would add, or returns "" if it would add none.
func (q request) furtherFaults(b explorer.BudgetUse) string {
	_, isSet := q.Spec.Constants()[b.Constant]
	switch {
	case b.Limit == 0 && !isSet:
		return b.Without
	case b.Binds() && b.Without != "":
		return "more " + b.Without
	}
	return ""
}

// noteUnexplored names the faults that the widening of a part has omitted, beside each of its liveness passes.
func (p widenedPart) noteUnexplored(r *answer) {
	_, faults := p.withoutLastingFaults()
	for _, property := range r.Outcome.Properties {
		if faults == nil || !passesLiveness(property) || p.first.Result(property.Name) == nil {
			continue
		}
		detail := fmt.Sprintf("Not explored, because the fairness assumption %q does not repair them: %s.", property.Fairness, english.List(faults, "and"))
		r.record(verdict.Omissions{{Kind: judge.SmallBounds, Scope: judge.Chosen, Property: property.Name,
			Text: "permanent faults not explored", Detail: detail}})
		if !slices.Contains(r.Notes, detail) {
			r.Notes = append(r.Notes, detail)
		}
	}
}
