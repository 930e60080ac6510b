package check

// This file chooses the search of a certificate, which records the counts of only one.

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
)

// OneSearch is a target whose job stands for its whole check.
type OneSearch struct {
	load.Target

	liveness *report.Outcome // of the plan for the liveness properties; nil if the target has none
}

// AsOneSearch runs the liveness check of a target, and selects the whole search or else the one that decides it. The target keeps
// its own bounds if it also has safety properties, whose verdicts must not change, or if that search is too large to complete.
func (c *Checker) AsOneSearch(ctx context.Context, t load.Target) (OneSearch, error) {
	if !t.PlansLiveness() {
		return OneSearch{Target: t}, nil
	}
	q := c.newRequest(t).undiagnosed()
	hasSafety := q.safetyProperties() != nil
	q = q.checking(t.LivenessProperties())
	q.Job.Options = limitsOf(q.Job.Options)
	out, _, err := c.outcome(q.startLimit(ctx), q)
	if err != nil {
		return OneSearch{}, err
	}
	own := OneSearch{Target: t, liveness: out}
	own.Liveness = new(*t.Liveness)
	own.Liveness.KeepsBounds = true
	if hasSafety {
		return own, nil
	}
	deciding := own
	deciding.Job.Set, deciding.Job.Method, deciding.Liveness = t.WithConstants(nil), registry.FairCycles, t.Liveness
	if t.Job.NoSymmetry { // The verification of a reduced liveness search uses symmetry.
		deciding.Job.Method = registry.Ordinary
	}
	if firstViolated(out) != "" && len(out.Omitted) == 0 {
		// The bounds of a passing check keep the certificates of a bug and its fix comparable.
		whole := deciding
		whole.Job.Set = t.WithConstants(t.Liveness.Whole(t.Model()).Set)
		completed, err := whole.try(ctx)
		if err != nil || len(completed.Cut.Reasons) == 0 && whole.Missed(completed) == "" {
			return whole, err
		}
	}
	requested := modes.Values(t.Entry, t.Job.Set)
	for name, value := range valuesOf(out) {
		if value != requested[name] {
			deciding.Job.Set[name] = value
		}
	}
	if out.Exhaustive || len(out.Cut.Reasons) > 0 || hasGap(out) {
		return deciding, nil
	}
	completed, err := deciding.try(ctx)
	if err != nil || completed.Cut.By(explorer.MaxStates) {
		return own, err
	}
	return deciding, nil
}

// try runs the search with the limit on states of a liveness check.
func (s OneSearch) try(ctx context.Context) (*report.Outcome, error) {
	trial := s.Job
	trial.Options = limitsOf(trial.Options)
	trial.Method, trial.Options.KeepGoing, trial.Options.MaxStates = registry.FairCycles, true, s.Liveness.Catalog.Liveness.States
	return s.Entry.Check(ctx, trial)
}

// Missed returns a liveness property that the check violates, but not the outcome of the one search. It returns "" if there is none.
func (s OneSearch) Missed(out *report.Outcome) string {
	for _, p := range out.Properties {
		if s.liveness != nil && p.Trace == nil && s.liveness.HasTrace(p.Name) {
			return p.Name
		}
	}
	return ""
}

// Warnings returns a sentence for each omission of the liveness passes in the outcome of the one search.
func (s OneSearch) Warnings(out *report.Outcome) (sentences []string) {
	for _, m := range MissingRepairs(s.Target, out) {
		sentences = append(sentences, m.Detail)
	}
	s.Widen = load.BareModel
	if s.liveness != nil && (request{Target: s.Target}).widens(out, true) {
		sentences = append(sentences, "The certificate covers only the default bounds of this release. "+
			"mc check also searches with wider bounds, and may find a violation there.")
	}
	return slices.Compact(sentences)
}
