package check

// This file tests a pass against the routine events that its bounds omit. routine_search.go runs the searches.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/modes"
	"mc/internal/check/widen"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// noteRoutineEvents adds an omission for each passing property that a routine event violates, and for each
// unreachable goal that such an event reaches. Its walks and searches can miss a trace, so a miss adds nothing.
func (c *Checker) noteRoutineEvents(ctx context.Context, q Request, r *report.Report) {
	out, catalog := r.Outcome, modes.Of(q.Entry)
	if catalog == nil || out.Script != nil {
		return
	}
	open := c.openToRoutineEvents(q, out)
	if open == nil {
		return
	}
	t := &routineTrial{checker: c, probe: probe{q, catalog, modes.Values(q.Entry, q.Job.Set)}, properties: open, found: map[string]map[string]int{}}
	t.run(ctx)
	for _, name := range open {
		p := resultOf(out, name)
		events, isFound := t.found[name]
		switch {
		case isFound:
			m := q.routineOmission(p, events)
			out.Omitted = append(out.Omitted, m)
			if m.Kind == judge.SmallBounds && m.Detail != "" { // The report warns only of the other kind by itself.
				r.Notes = append(r.Notes, m.Detail)
			}
		case !t.isOpen(name) || !q.hasOwnRow(out, *p):
		case t.stoppedBy != nil:
			text := fmt.Sprintf("mc stopped before it had tried %q with routine events", name)
			out.Omitted = append(out.Omitted, judge.Omission{Kind: q.routineKind(p), Property: name, Text: text})
			r.WideningStopped = r.WideningStopped || ctx.Err() != nil // An interrupted check does not pass.
			if q.isGuarantee(p) {
				leaveUndecided(out, name, t.stoppedBy)
			}
		case t.cutWith != nil && q.isGuarantee(p):
			text := "a limit stopped the search with " + assignments(t.cutWith)
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: name, Text: text})
		}
	}
}

// openToRoutineEvents returns the safety properties and goals for which a complete search has found no trace.
// It omits the guarantees of an unchanged mode and of a release, whose plan has tried their higher bounds.
func (c *Checker) openToRoutineEvents(q Request, out *report.Outcome) (names []string) {
	for _, p := range out.Properties {
		isChosen := p.Own || q.Scenario != nil && p.Kind != model.Deadlock
		if q.isGuarantee(&p) {
			isChosen = q.isChangedMode()
		}
		hasNoTrace := p.Verdict == model.Holds || p.Verdict == model.Unreachable
		if isChosen && hasNoTrace && !p.Kind.Temporal() {
			names = append(names, p.Name)
		}
	}
	if names != nil && c.unmodifiedBuiltin(q) && !q.Overrides.HasPredicates() {
		return nil
	}
	return names
}

func (q Request) isChangedMode() bool {
	return q.Scenario != nil && q.Scenario.Mode != nil && len(q.Scenario.Changes) > 0
}

// isGuarantee reports whether p checks a guarantee of the request's mode or release.
func (q Request) isGuarantee(p *report.Property) bool {
	if q.Scenario == nil || p.Own {
		return false
	}
	_, found := q.Scenario.Catalog.GuaranteeOf(p.Name)
	return found
}

// routineKind returns the kind of a routine event's omission. A guarantee must
// survive every routine event, so its kind is one that fails a strict check.
func (q Request) routineKind(p *report.Property) judge.OmissionKind {
	if q.isGuarantee(p) {
		return judge.SmallBounds
	}
	return judge.RoutineEvent
}

// routineOmission describes a trace that decides p with some further events.
func (q Request) routineOmission(p *report.Property, events map[string]int) judge.Omission {
	effect := fmt.Sprintf("violates %q", p.Name)
	if p.Kind.IsGoal() {
		effect = fmt.Sprintf("reaches %q", p.Name)
	}
	if len(events) == 0 { // The search has relied on a false assumption, such as the symmetry of a Go invariant.
		return judge.Omission{Kind: judge.SuspectedViolation, Property: p.Name, Text: "a random walk within the bounds " + effect}
	}
	omission := judge.Omission{Kind: q.routineKind(p), Property: p.Name, Text: "a trace with " + assignments(events) + " " + effect}
	var raised []widen.Raise
	for _, name := range slices.Sorted(maps.Keys(events)) {
		raised = append(raised, widen.Raise{Constant: name, To: events[name]})
	}
	isGoFunction := p.Own && p.Asked == "" // No command knows that property.
	if command := q.Commands.Raised(raised, p.Name); command != "" && !isGoFunction {
		omission.Detail = "these bounds omit a routine event that " + effect + "; to see the trace, run:\n  " + command
	}
	return omission
}
