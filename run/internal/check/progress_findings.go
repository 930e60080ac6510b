package check

// This file combines the searches of a liveness check into one outcome.

import (
	"slices"

	"mc/explorer"
	"mc/model"
	"mc/report"
)

// progressFindings is what the searches of a liveness check have established.
type progressFindings struct {
	properties []string
	results    map[string]report.Property
	limits     []explorer.Reason // of the first search that was stopped with an open property

	searches []*report.Outcome
	main     *report.Outcome // nil until the main search has run
}

// open returns the properties that have no counterexample.
func (f *progressFindings) open() (names []string) {
	for _, name := range f.properties {
		if f.results[name].Trace == nil {
			names = append(names, name)
		}
	}
	return names
}

// addSearch adds a search of the plan.
func (f *progressFindings) addSearch(out *report.Outcome, isMain bool) {
	if f.searches = append(f.searches, out); isMain {
		f.main = out
	}
	f.addResults(out)
}

// addResults keeps the worse result of each property.
func (f *progressFindings) addResults(out *report.Outcome) {
	order := []model.Verdict{model.Vacuous, model.Holds, model.HoldsWithinBounds, model.Inconclusive, model.Violated}
	for _, p := range out.Properties {
		if earlier, has := f.results[p.Name]; !has || slices.Index(order, p.Verdict) > slices.Index(order, earlier.Verdict) {
			f.results[p.Name] = p
		}
	}
	if f.limits == nil && len(out.Cut.Reasons) > 0 {
		f.limits = out.Cut.Reasons
	}
}

// outcome has the constants and the statistics of the main search, or of the last one if every property fails.
// Its states are those of all searches unless keepsStates is set, and it has only the bounds that they all share.
func (f *progressFindings) outcome(keepsStates bool) *report.Outcome {
	shown, open := f.searches[len(f.searches)-1], f.open()
	if f.main != nil && open != nil {
		shown = f.main
	}
	out := cloneOutcome(shown)
	out.Properties, out.Cut.Reasons, out.Exhaustive = nil, nil, open != nil && f.limits == nil
	for _, name := range f.properties {
		p := f.results[name]
		if p.Trace == nil && f.limits != nil { // A search that a limit has stopped or prevented may have a counterexample.
			p.Verdict, out.Cut.Reasons = model.Inconclusive, f.limits
		}
		out.Properties = append(out.Properties, p)
	}
	for _, other := range f.searches {
		if other != shown && !keepsStates {
			out.States.Distinct, out.States.Generated = out.States.Distinct+other.States.Distinct, out.States.Generated+other.States.Generated
		}
		out.Budgets = sharedBudgets(out.Budgets, other)
	}
	updateVerdict(out)
	return out
}

// sharedBudgets returns the budgets that have the same limit in another search.
func sharedBudgets(budgets []explorer.BudgetUse, other *report.Outcome) []explorer.BudgetUse {
	return slices.DeleteFunc(slices.Clone(budgets), func(b explorer.BudgetUse) bool {
		limit, has := limitOf(other, b.Constant)
		return has && limit != b.Limit
	})
}
