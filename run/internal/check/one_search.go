package check

// This file chooses the search of a certificate, which records the counts of only one.

import (
	"context"

	"mc/explorer"
	"mc/model"
	"mc/run/internal/faircycle"
	"mc/run/internal/load"
)

// AsOneSearch returns a target whose job is the whole search of its liveness check, if it has one. Beside safety
// properties, that search has no reductions. If it is then too large and the liveness properties
// hold, the target keeps its bounds, and [MissingRepairs] reports that.
func AsOneSearch(ctx context.Context, t load.Target) (load.Target, error) {
	if !t.PlansLiveness() {
		return t, nil
	}
	whole := t
	whole.Job.Set = t.WithConstants(t.Liveness.Whole(t.Model()).Set)
	if (Request{Target: t}).safetyProperties() == nil {
		whole.Job.Options.Search = faircycle.Search
		return whole, nil
	}
	trial := whole.Job
	trial.Options = limitsOf(trial.Options)
	trial.Options.Check, trial.Options.Search = t.LivenessProperties(), faircycle.Search
	trial.Options.MaxStates = t.Liveness.Catalog.Liveness.States
	reduced, err := t.Entry.Check(ctx, trial)
	if err != nil || reduced.Verdict == model.Violated {
		return whole, err
	}
	trial.Options.Check, trial.Options.Search = []string{}, ""
	unreduced, err := t.Entry.Check(ctx, trial)
	if err != nil || !unreduced.Cut.By(explorer.MaxStates) {
		return whole, err
	}
	t.Liveness = new(*t.Liveness)
	t.Liveness.KeepsBounds = true
	return t, nil
}
