package check

// This file reports the traces that lie beyond the bounds of the main search.
// Such a trace decides its property, unless the user has written a bound that excludes it.

import (
	"context"
	"fmt"
	"slices"

	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces"
)

// A furtherTrace decides a property once some bounds are raised.
type furtherTrace struct {
	trace  *traces.File
	bounds map[string]int
	caveat string // says why the trace may not be the shortest
}

// tryOwnBounds runs the searches with higher bounds that a check has without a widening.
func (c *Checker) tryOwnBounds(ctx context.Context, q request, r *report.Report) error {
	if err := c.probeBounds(ctx, q, r); err != nil {
		return err
	}
	return c.tryRoutineEvents(ctx, q, r)
}

// adoptTrace makes a trace the result of a property, with its diagnosis.
func (c *Checker) adoptTrace(ctx context.Context, q request, out *report.Outcome, property string, found furtherTrace) error {
	p := *resultOf(out, property)
	p.Verdict, p.Trace, p.Witness, p.Caveat = model.Violated, found.trace, found.trace.Property.Witness, found.caveat
	if p.Kind.IsGoal() {
		p.Verdict = model.Reached
	}
	if len(found.bounds) > 0 {
		p.Wider = &report.Wider{Changed: keysOf(found.bounds), Command: q.commandFor(p)}
	}

	// The search that found the trace may have had other bounds.
	raised := &question{request: q}
	raised.Job.Set, raised.Job.Options.Check = probe{request: q}.with(found.bounds), []string{property}
	one := cloneOutcome(out)
	one.Properties = []report.Property{p}
	if err := raised.adopt(ctx, one); err != nil {
		return err
	}
	if raised.hasTrace(property) {
		one = raised.out
	}
	if err := c.explain(ctx, raised.request, one); err != nil {
		return err
	}
	*resultOf(out, property) = one.Properties[0]
	(&question{request: q, out: out}).dropSuperseded()
	updateVerdict(out)
	return nil
}

// commandFor returns the command that checks only p, or "" if p is a Go function, which no command knows.
func (q request) commandFor(p report.Property) string {
	if p.Own && p.Asked == "" {
		return ""
	}
	return q.commands.Raised(nil, p.Name)
}

// hasWrittenAny reports whether the user has set one of some bounds.
func (q request) hasWrittenAny(bounds map[string]int) bool {
	return slices.ContainsFunc(keysOf(bounds), func(k report.Key) bool { return q.hasWritten(k.Name) })
}

// hiddenViolation returns the omission of a known violation that the user's bounds exclude.
func hiddenViolation(property string, needed map[string]int) judge.Omission {
	return judge.Omission{Kind: judge.SmallBounds, Scope: judge.UnlessStrict, Property: property,
		Text: fmt.Sprintf("the bounds hide a violation of %s: set %s", property, assignments(needed))}
}

// unfinishedExtra returns the omission of a search with higher bounds that has ended at mc's own limit on states.
func unfinishedExtra(property string, bounds map[string]int) judge.Omission {
	return judge.Omission{Kind: judge.SmallBounds, Scope: judge.Chosen, Property: property, Text: "a limit stopped the search with " + assignments(bounds)}
}
