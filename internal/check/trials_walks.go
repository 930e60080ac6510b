package check

// This file runs a trial that takes random walks with all routine events together.

import (
	"context"
	"maps"
	"slices"

	"mc/explorer/simulate"
	"mc/internal/check/modes"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

const walkCaveat = "A random walk found a trace, which may not be the shortest."

// walk records a trace for each property that the walks of a trial decide.
func (t *trialRun) walk(ctx context.Context, trial modes.Trial, due []report.Property) error {
	found, err := t.walkWith(ctx, trial, trial.Raised, namesOf(due)...)
	for _, p := range due {
		if found[p.Name] == nil || !t.needs(trial, p.Name) {
			continue
		}
		f, events := t.fewestEvents(ctx, trial, found[p.Name])
		p.Verdict, p.Trace, p.Witness, p.Caveat, p.Wider = model.Violated, f, f.Property.Witness, walkCaveat, new(report.Wider)
		if p.Kind.IsGoal() {
			p.Verdict = model.Reached
		}
		t.found[p.Name] = verdict.Trace{Property: p, Needs: events}
	}
	return err
}

// walkWith returns the traces that walks with some events find, by property. The seed is fixed, so every machine finds the same ones.
func (t *trialRun) walkWith(ctx context.Context, trial modes.Trial, events map[string]int, properties ...string) (map[string]*traces.File, error) {
	job := t.Job
	job.Set = t.WithBounds(events)
	walks, err := t.Entry.Walk(ctx, job, simulate.Options{Seed: 1, Walks: trial.Walks, Swarm: true, Check: properties, Workers: job.Options.Workers})
	if err != nil {
		return nil, err
	}
	found := map[string]*traces.File{}
	for _, walked := range walks.Properties {
		found[walked.Name] = walked.Trace
	}
	return found, nil
}

// fewestEvents drops each event without which the same trace, or a new walk, decides the property of f.
// It prefers the events that the catalog lists first.
func (t *trialRun) fewestEvents(ctx context.Context, trial modes.Trial, f *traces.File) (*traces.File, map[string]int) {
	property, events := f.Property.Name, trial.Raised
	for _, event := range slices.Backward(modes.Of(t.Entry).Routine) {
		fewer := maps.Clone(events)
		delete(fewer, event.Name)
		if len(fewer) == len(events) || t.violates(f, fewer) {
			events = fewer
		} else if other, _ := t.walkWith(ctx, trial, fewer, property); other[property] != nil { // An error leaves the trace as it is.
			f, events = other[property], fewer
		}
	}
	return f, events
}
