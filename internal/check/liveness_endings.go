package check

// This file tests whether an event that a liveness check does not assume would end the stall of a counterexample.

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
	"mc/model/predicate"
	"mc/traces"
)

// continuationStates limits a search that continues one trace without further faults.
const continuationStates = 30_000

// goalName names the property that such a search adds to a built-in one.
const goalName = "awaited-progress"

// participant stands in a goal for the participant that makes no progress.
const participant = "$participant"

// noteEnding names the first event after which the property of the printed liveness counterexample holds.
func noteEnding(ctx context.Context, q request, r *report.Report) {
	catalog, f := modes.Of(q.Entry), r.Trace()
	explainsStall := f != nil && f.Loop != nil && !q.NoFixes && !q.AnyTrace
	if catalog == nil || !explainsStall {
		return
	}
	for _, ending := range catalog.Liveness.Endings {
		if endsStall(ctx, q, f, ending) {
			r.Notes = append(r.Notes, ending.Text)
			return
		}
	}
}

// endsStall reports whether every fair continuation of a counterexample that starts with an event
// satisfies the property, and makes the progress that the property waits for.
func endsStall(ctx context.Context, q request, f *traces.File, ending modes.Ending) bool {
	cycle := append(actionsOf(f)[f.Loop.To:], f.Loop.Action)
	if slices.ContainsFunc(cycle, func(action string) bool { return slices.Contains(ending.Actions, action) }) {
		return false // The stall continues in spite of the event.
	}
	properties := []string{f.Property.Name}
	if goal := goalOf(f); goal != "" {
		q.Entry = q.Entry.Asking([]predicate.Question{{Name: goalName, Text: goal, EventuallyAlways: true}})
		properties = append(properties, goalName)
	}
	q.Job.Set = maps.Clone(f.Constants)
	changes, values := map[string]string{}, modes.Values(q.Entry, q.Job.Set)
	maps.Copy(changes, ending.Set)
	for _, name := range ending.Raise {
		n, _ := strconv.Atoi(values[name]) // The model has accepted the bound.
		changes[name] = strconv.Itoa(n + 1)
	}
	q.Job.Set = q.WithConstants(changes)
	job := q.Job
	job.Options = explorer.Options{Check: properties, Fairness: f.Loop.Fairness,
		Workers: job.Options.Workers, Memory: job.Options.Memory, MaxStates: continuationStates}
	return slices.ContainsFunc(ending.Actions, func(action string) bool {
		job.Method, job.Prefix = registry.AfterLastFault, append(actionsOf(f), action)
		out, err := q.Entry.Check(ctx, job)
		if err != nil || !out.Exhaustive { // The action may not be enabled.
			return false
		}
		fails := func(p report.Property) bool { return p.Verdict != model.Holds && p.Verdict != model.Vacuous }
		return !slices.ContainsFunc(out.Properties, fails)
	})
}

// goalOf returns the predicate that tells progress from an exemption of a built-in property, or "" if it has no exemption.
func goalOf(f *traces.File) string {
	if slices.ContainsFunc(f.Asked, func(q traces.UserProperty) bool { return q.Name == f.Property.Name }) {
		return ""
	}
	goal := traces.WordsOf(f).Stalls[f.Property.Name].Goal
	if !strings.Contains(goal, participant) {
		return goal
	}
	var parts []string
	for _, w := range f.Loop.Wants {
		parts = append(parts, strings.ReplaceAll(goal, participant, w.Args[0]))
	}
	return strings.Join(parts, " and ")
}

func actionsOf(f *traces.File) (actions []string) {
	for _, step := range f.Steps {
		actions = append(actions, step.Action)
	}
	return actions
}
