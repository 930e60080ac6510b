package check

// This file looks for the traces that routine events add to a check.

import (
	"context"
	"errors"
	"maps"
	"slices"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/traces"
)

// routineWalks is a count and not a time, so that every machine gives the same result.
const routineWalks = 2000

// A routineTrial tries the properties of one check with routine events.
type routineTrial struct {
	probe
	checker       *Checker
	properties    []string
	hasGuarantees bool

	found     map[string]furtherTrace // by property
	stoppedBy []explorer.Reason       // the limit on time or memory, or the interrupt, that has stopped the trial
	cutWith   map[string]int          // the session recoveries whose restricted search has reached its limit on states
}

// run takes random walks with all events together, and then runs the catalog's searches with each event alone.
func (t *routineTrial) run(ctx context.Context) {
	events := t.omittedEvents()
	if len(events) == 0 {
		return
	}
	if timeout := t.Job.Options.Timeout; timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	walked := t.walk(ctx, events, t.properties...)
	for _, name := range t.properties {
		if f := walked[name]; f != nil && t.isOpen(name) {
			t.found[name] = t.fewestEvents(ctx, f, events)
		}
	}
	numbers := t.numbers()
	for _, s := range t.catalog.RoutineSearches {
		if !s.If.Hold(numbers) || s.OnlyGuarantees && !t.hasGuarantees {
			continue
		}
		for _, name := range t.catalog.Routine {
			isListed := s.Events == nil || slices.Contains(s.Events, name)
			if n, isOmitted := events[name]; isOmitted && isListed && ctx.Err() == nil {
				t.search(ctx, s, map[string]int{name: max(n, s.Times)}, t.properties)
			}
		}
	}
	if timeout := t.Job.Options.Timeout; timeout > 0 && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		t.stoppedBy = []explorer.Reason{{Kind: explorer.Timeout, Limit: uint64(timeout)}}
	} else if ctx.Err() != nil {
		t.stoppedBy = []explorer.Reason{{Kind: explorer.Interrupted}}
	}
}

// isOpen reports whether neither a property nor the main part of its guarantee has a trace.
func (t *routineTrial) isOpen(property string) bool {
	_, isFound := t.found[property]
	_, isSuperseded := t.found[t.Job.Options.SupersededBy[property]]
	return !isFound && !isSuperseded
}

// needsSearch reports whether a property is open, or has only a trace with several events.
func (t *routineTrial) needsSearch(property string) bool {
	return t.isOpen(property) || len(t.found[property].bounds) > 1
}

// omittedEvents returns a bound for each routine event that mc has omitted and the model supports.
func (t *routineTrial) omittedEvents() map[string]int {
	events := map[string]int{}
	for _, name := range t.catalog.Routine {
		n := 1
		if retry := t.catalog.Retry; name == retry.Name && t.Scenario != nil {
			n = retry.Value(t.Scenario.Values)
		}
		if t.number(name) >= n || t.hasWritten(name) {
			continue
		}
		events[name] = n
		if _, err := t.Entry.Vocabulary(t.with(events)); err != nil {
			delete(events, name)
		}
	}
	return events
}

// walk returns a trace for each of the properties that random walks with further events decide.
func (t *routineTrial) walk(ctx context.Context, events map[string]int, properties ...string) map[string]*traces.File {
	job := t.Job
	job.Set = t.with(events)
	walks, err := t.Entry.Walk(ctx, job, simulate.Options{Seed: 1, Walks: routineWalks, Swarm: true, Check: properties, Workers: job.Options.Workers})
	found := map[string]*traces.File{}
	if err != nil { // A property need not be defined beyond the bounds of its check, but the others still need the walks.
		if len(properties) > 1 {
			for _, name := range properties {
				maps.Copy(found, t.walk(ctx, events, name))
			}
		}
		return found
	}
	for _, walked := range walks.Properties {
		found[walked.Name] = walked.Trace
	}
	return found
}

// fewestEvents drops each event without which the same trace, or a new walk, decides the property of f.
// It prefers the events that the catalog lists first.
func (t *routineTrial) fewestEvents(ctx context.Context, f *traces.File, events map[string]int) furtherTrace {
	property := f.Property.Name
	for _, name := range slices.Backward(t.catalog.Routine) {
		fewer := maps.Clone(events)
		delete(fewer, name)
		if len(fewer) == len(events) || t.violates(f, fewer) {
			events = fewer
		} else if other := t.walk(ctx, fewer, property)[property]; other != nil {
			f, events = other, fewer
		}
	}
	return furtherTrace{f, events, "A random walk found a trace, which may not be the shortest."}
}

// search runs one search with one event for those of the properties that need it.
// The user's limit on states is for the check's own search, and does not apply.
func (t *routineTrial) search(ctx context.Context, s modes.RoutineSearch, event map[string]int, properties []string) {
	open := slices.DeleteFunc(slices.Clone(properties), func(name string) bool { return !t.needsSearch(name) })
	if len(open) == 0 {
		return
	}
	lower := maps.Clone(s.Lower)
	maps.DeleteFunc(lower, func(name string, n int) bool { return n >= t.number(name) })
	q, o := t.searchOf(), t.Job.Options
	q.IsShared = true // The cells of a table have the same searches with lower bounds, and a cached check repeats none.
	q.Job = registry.Job{Version: t.Job.Version, Set: t.with(lower, event), Without: t.Job.Without, NoSymmetry: t.Job.NoSymmetry, Options: explorer.Options{Check: open, SupersededBy: o.SupersededBy,
		Symmetry: o.Symmetry || t.gainsSymmetry(), Workers: o.Workers, Memory: o.Memory, MaxStates: s.States}}
	if !q.Options.Symmetry {
		q.Options.MaxStates *= max(1, s.Renamings)
	}
	if s.Restricted {
		q.Method = registry.Restricted
	}
	out, err := t.checker.Search(ctx, q)
	if err != nil { // As for a walk.
		if len(open) > 1 {
			for _, name := range open {
				t.search(ctx, s, event, []string{name})
			}
		}
		return
	}
	if ranOutOfResources(out) {
		t.stoppedBy = out.Cut.Reasons
	}
	if _, hasRecovery := event[t.catalog.Retry.Name]; hasRecovery && s.Restricted && out.Cut.By(explorer.MaxStates) {
		t.cutWith = event
	}
	for _, p := range out.Properties {
		// A property can depend on a bound, so the trace must also decide it without the lower ones.
		if p.Trace != nil && t.needsSearch(p.Name) && (len(lower) == 0 || t.violates(p.Trace, event)) {
			t.found[p.Name] = furtherTrace{p.Trace, event, "A short search with routine events found a trace, which may not be the shortest."}
		}
	}
}
