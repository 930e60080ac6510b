package check

// This file tests whether an event that a liveness check does not assume would end the stall of a counterexample.

import (
	"context"
	"maps"
	"slices"
	"strconv"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model"
	"mc/model/transition/restrict"
	"mc/traces"
)

// continuationStates limits a search that continues one trace without further faults.
const continuationStates = 30_000

// noteEnding names the first event after which the property of the printed liveness counterexample holds.
func noteEnding(ctx context.Context, q Request, r *report.Report) {
	catalog, f := modes.Of(q.Entry), r.Trace()
	if catalog == nil || f == nil || f.Loop == nil || q.undiagnosed || q.AnyTrace {
		return
	}
	for _, ending := range catalog.Liveness.Endings {
		if endsStall(ctx, q, f, ending) {
			r.Notes = append(r.Notes, ending.Text)
			return
		}
	}
}

// endsStall reports whether the property holds in every fair continuation of a counterexample that starts with an event.
func endsStall(ctx context.Context, q Request, f *traces.File, ending modes.Ending) bool {
	q.Job.Set = maps.Clone(f.Constants)
	changes, values := map[string]string{}, modes.Values(q.Entry, q.Job.Set)
	maps.Copy(changes, ending.Set)
	for _, name := range ending.Raise {
		n, _ := strconv.Atoi(values[name]) // The model has accepted the bound.
		changes[name] = strconv.Itoa(n + 1)
	}
	q.Job.Set = q.WithConstants(changes)
	job := q.Job
	job.Options = explorer.Options{Check: []string{f.Property.Name}, Fairness: f.Loop.Fairness, Search: restrict.AfterLastFault,
		Workers: job.Options.Workers, Memory: job.Options.Memory, MaxStates: continuationStates}
	return slices.ContainsFunc(ending.Actions, func(action string) bool {
		out, err := q.Entry.Check(restrict.WithActions(ctx, append(actionsOf(f), action)), job)
		if err != nil || !out.Exhaustive { // The action may not be enabled.
			return false
		}
		verdict := out.Properties[0].Verdict
		return verdict == model.Holds || verdict == model.Vacuous
	})
}

func actionsOf(f *traces.File) (actions []string) {
	for _, step := range f.Steps {
		actions = append(actions, step.Action)
	}
	return actions
}
