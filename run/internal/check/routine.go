package check

// This file tests a pass against the routine events that its bounds omit.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/result/judge"
	"mc/model"
	"mc/report"
	"mc/run/internal/modes"
	"mc/run/widen"
	"mc/traces"
)

// routineWalks is a count and not a time, so that every machine gives the same result.
const routineWalks = 2000

// noteRoutineEvents adds an omission for each passing property that a random walk with routine events
// violates, and for each unreachable goal that such a walk reaches. Walks can miss a trace, so a miss adds nothing.
func (c *Checker) noteRoutineEvents(ctx context.Context, q Request, out *report.Outcome) {
	catalog := c.modesOf(q)
	if catalog == nil || out.Script != nil {
		return
	}
	open := q.openToRoutineEvents(out)
	if open == nil || c.unmodifiedBuiltin(q) && !q.Overrides.HasPredicates() {
		return
	}
	current := probe{q, catalog, modes.Values(q.Entry, q.Job.Set)}
	events := current.omittedRoutineEvents()
	if len(events) == 0 {
		return
	}
	if timeout := q.Job.Options.Timeout; timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	found := current.walk(ctx, events, open...)
	for _, name := range open {
		if f := found[name]; f != nil {
			out.Omitted = append(out.Omitted, q.routineOmission(resultOf(out, name), current.fewestEvents(ctx, f, events)))
		} else if q.failsWithHigherBounds(ctx, resultOf(out, name)) {
			out.Omitted = append(out.Omitted, q.routineOmission(resultOf(out, name), q.higherBounds()))
		} else if ctx.Err() != nil {
			text := fmt.Sprintf("mc stopped before it had tried %q with routine events", name)
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.RoutineEvent, Property: name, Text: text})
		}
	}
}

// failsWithHigherBounds gives a user's invariant the restricted search that follows the pass of a guarantee.
func (q Request) failsWithHigherBounds(ctx context.Context, p *report.Property) bool {
	isOwnInvariant := p.Own && p.Kind == model.Always
	if !isOwnInvariant || q.Scenario == nil || q.higherBounds() == nil {
		return false
	}
	o := q.Job.Options
	q.Job.Set = q.probe().with(q.higherBounds())
	q.Job.Options = explorer.Options{Check: []string{p.Name}, Symmetry: o.Symmetry, Workers: o.Workers, Memory: o.Memory, MaxStates: o.MaxStates}
	out, err := q.SearchRestricted(ctx, q.Scenario.Catalog.RestrictedStates)
	return err == nil && hasTrace(out, p.Name) // As for a walk, a miss adds nothing.
}

// walk returns a trace for each of the properties that random walks with further events decide.
func (p probe) walk(ctx context.Context, events map[string]int, properties ...string) map[string]*traces.File {
	job := p.Job
	job.Set = p.with(events)
	walks, err := p.Entry.Walk(ctx, job, simulate.Options{Seed: 1, Walks: routineWalks, Swarm: true, Check: properties, Workers: job.Options.Workers})
	if err != nil { // A property need not be defined beyond the bounds of its check.
		return nil
	}
	found := map[string]*traces.File{}
	for _, walked := range walks.Properties {
		found[walked.Name] = walked.Trace
	}
	return found
}

// openToRoutineEvents returns the properties for which a complete search has found no trace.
// The guarantees are not among them, because a plan searches for their violations with higher bounds.
func (q Request) openToRoutineEvents(out *report.Outcome) (names []string) {
	for _, p := range out.Properties {
		isChosen := p.Own
		if q.Scenario != nil && !p.Own {
			_, isGuarantee := q.Scenario.Catalog.GuaranteeOf(p.Name)
			isChosen = !isGuarantee && p.Kind != model.Deadlock
		}
		hasNoTrace := p.Verdict == model.Holds || p.Verdict == model.Unreachable
		if isChosen && hasNoTrace && !p.Kind.Temporal() {
			names = append(names, p.Name)
		}
	}
	return names
}

// omittedRoutineEvents returns the bound 1 for each routine event that the spec omits and its model supports.
func (p probe) omittedRoutineEvents() map[string]int {
	events := map[string]int{}
	for _, name := range p.catalog.Routine {
		if p.values[name] != "0" {
			continue
		}
		events[name] = 1
		if _, err := p.Entry.Vocabulary(p.with(events)); err != nil {
			delete(events, name)
		}
	}
	return events
}

// fewestEvents drops each event without which the same trace, or a new walk, decides the property of f.
// It prefers the events that the catalog lists first.
func (p probe) fewestEvents(ctx context.Context, f *traces.File, events map[string]int) map[string]int {
	property := f.Property.Name
	for _, name := range slices.Backward(p.catalog.Routine) {
		fewer := maps.Clone(events)
		delete(fewer, name)
		if len(fewer) == len(events) || p.violates(f, fewer) {
			events = fewer
		} else if other := p.walk(ctx, fewer, property)[property]; other != nil {
			f, events = other, fewer
		}
	}
	return events
}

// routineOmission describes a walk that decides p with some further events.
func (q Request) routineOmission(p *report.Property, events map[string]int) judge.Omission {
	effect := fmt.Sprintf("violates %q", p.Name)
	if p.Kind.IsGoal() {
		effect = fmt.Sprintf("reaches %q", p.Name)
	}
	if len(events) == 0 { // The search has relied on a false assumption, such as the symmetry of a Go invariant.
		return judge.Omission{Kind: judge.SuspectedViolation, Property: p.Name, Text: "a random walk within the bounds " + effect}
	}
	omission := judge.Omission{Kind: judge.RoutineEvent, Property: p.Name, Text: "a trace with " + assignments(events) + " " + effect}
	var raised []widen.Raise
	for _, name := range slices.Sorted(maps.Keys(events)) {
		own, _ := q.Entry.Current(map[string]string{name: "1"}) // One name cannot conflict.
		for constant := range own {
			raised = append(raised, widen.Raise{Constant: constant, To: events[name]})
		}
	}
	isGoFunction := p.Own && p.Asked == "" // No command knows that property.
	if command := q.Commands.Raised(raised, p.Name); command != "" && !isGoFunction {
		omission.Detail = "these bounds omit a routine event that " + effect + "; to see the trace, run:\n  " + command
	}
	return omission
}
