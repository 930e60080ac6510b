package check

// This file runs a search whose method is coarseFirst.

import (
	"context"
	"slices"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/model"
)

// runSuspectsFirst searches the coarse model. If that model violates some of the properties, it
// searches for those alone, and starts again with the others. A search for one invariant
// ends at its counterexample, and can skip the states from which that invariant is safe.
func (p *Plan) runSuspectsFirst(ctx context.Context, s search, q request) (*report.Outcome, error) {
	coarse := q
	coarse.Job.Method = registry.Coarse
	out, err := p.runLogged(ctx, s, coarse)
	// A limit that stops the coarse search would stop the larger one at no greater depth.
	if err != nil || showsPass(out) || len(out.Cut.Reasons) > 0 {
		return out, err
	}
	o, suspects := q.Job.Options, p.doubts.Suspected
	o.Check = namesOf(out.Properties) // The request may use aliases.
	if len(suspects) == 0 || len(suspects) == len(o.Check) {
		return p.runLogged(ctx, s, q)
	}
	q.Job.Options.Check = suspects
	first, err := p.runLogged(ctx, s, q)
	if err != nil {
		return nil, err
	}
	others := slices.DeleteFunc(slices.Clone(o.Check), func(name string) bool {
		return slices.Contains(suspects, name) || first.HasTrace(o.SupersededBy[name])
	})
	if len(others) == 0 {
		return first, nil
	}
	if violated := firstViolated(first); violated != "" {
		q.Job.Options.Progress = namingViolation(o.Progress, violated)
	}
	if o.StopAtFirst && first.Verdict == model.Violated || suite.RanOutOfResources(first) {
		return q.join(out, first), nil
	}
	q.Job.Options.Check = others
	rest, err := p.runSuspectsFirst(ctx, s, q)
	if err != nil {
		return nil, err
	}
	if len(first.Cut.Reasons) > 0 && len(rest.Cut.Reasons) == 0 { // The outcome must have the counts of the stopped search.
		return q.join(out, rest, first), nil
	}
	return q.join(out, first, rest), nil
}

// showsPass reports whether a coarse search has decided every property.
// A predicate that lacks a setting is vacuous in any search that does not violate it.
func showsPass(out *report.Outcome) bool {
	return out.Verdict == model.Holds || out.Exhaustive && !slices.ContainsFunc(out.Properties, func(p report.Property) bool {
		lacksSetting := p.Verdict == model.Vacuous && p.Asked != ""
		return p.Verdict != model.Holds && !lacksSetting
	})
}

func namesOf(properties []report.Property) (names []string) {
	for _, p := range properties {
		names = append(names, p.Name)
	}
	return names
}

// join returns the verdict on some searches with the constants of a request.
func (q request) join(searches ...*report.Outcome) *report.Outcome {
	var ledger verdict.Ledger
	for _, out := range searches {
		ledger = append(ledger, verdict.Search{Outcome: out})
	}
	return verdict.Of(q.facts(), ledger)
}
