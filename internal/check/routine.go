package check

// This file tests a pass against the routine events that mc's own bounds omit. routine_search.go runs the searches.

import (
	"context"
	"fmt"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// tryRoutineEvents gives a trace to each passing property that a routine event violates, and to each
// unreachable goal that such an event reaches. Its walks and searches can miss a trace, so a miss adds nothing.
func (c *Checker) tryRoutineEvents(ctx context.Context, q request, r *report.Report) error {
	out, catalog := r.Outcome, modes.Of(q.Entry)
	if catalog == nil || q.Spec.Script() != nil {
		return nil
	}
	open := c.openToRoutineEvents(q, out)
	if open == nil {
		return nil
	}
	t := &routineTrial{checker: c, probe: probe{q, catalog, modes.Values(q.Entry, q.Job.Set)}, properties: open, found: map[string]furtherTrace{}}
	t.hasGuarantees = slices.ContainsFunc(open, func(name string) bool { return q.isGuarantee(resultOf(out, name)) })
	t.run(ctx)
	for _, name := range open {
		p := resultOf(out, name)
		found, isFound := t.found[name]
		switch {
		case p == nil: // The main part of its guarantee has failed.
		case isFound:
			if err := c.adoptTrace(ctx, q, out, name, found); err != nil {
				return err
			}
		case !t.isOpen(name) || !q.hasOwnRow(out, *p):
		case t.stoppedBy != nil:
			text := fmt.Sprintf("mc stopped before it had tried %q with routine events", name)
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: name, Text: text})
			r.WideningStopped = r.WideningStopped || ctx.Err() != nil // An interrupted check does not pass.
			leaveUndecided(out, name, t.stoppedBy)
		case t.cutWith != nil && q.isGuarantee(p):
			out.Omitted = collect.AppendNew(out.Omitted, unfinishedExtra(name, t.cutWith))
		}
	}
	return nil
}

// openToRoutineEvents returns the safety properties and goals for which a complete search has found no trace.
// It omits the guarantees of an unchanged mode or a release if a theorem covers them, or one has already failed.
func (c *Checker) openToRoutineEvents(q request, out *report.Outcome) (names []string) {
	violatesSafety := slices.ContainsFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Violated && !isLiveness(p) })
	for _, p := range out.Properties {
		isChosen := p.Own || q.Scenario != nil && p.Kind != model.Deadlock
		if q.isGuarantee(&p) {
			isChosen = q.isChangedMode() || q.Scenario.Proof() == nil && !violatesSafety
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

func (q request) isChangedMode() bool {
	return q.Scenario != nil && q.Scenario.Mode != nil && len(q.Scenario.Changes) > 0
}

// isGuarantee reports whether p checks a guarantee of the request's mode or release.
func (q request) isGuarantee(p *report.Property) bool {
	if q.Scenario == nil || p.Own {
		return false
	}
	_, found := q.Scenario.Catalog.GuaranteeOf(p.Name)
	return found
}
