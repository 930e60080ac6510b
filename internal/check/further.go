package check

// This file asks for the trials of a check, and for those of the same check with a fix.

import (
	"context"
	"slices"

	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/traces"
)

// tryFurther runs the trials of every open property, whatever has happened to the others.
// A survey or an automatic widening replaces the trials of the model's own properties.
func (c *Checker) tryFurther(ctx context.Context, q request, r *answer) error {
	out := r.Outcome
	isReplaced := r.Release != nil || r.Widened != nil && q.Widen != load.Always
	open := slices.DeleteFunc(slices.Clone(out.Properties), func(p report.Property) bool { return !isOpen(p) || isReplaced && !p.Own })
	if len(open) == 0 {
		return nil
	}
	t := &trialRun{request: q, checker: c, firstStates: out.States.Distinct, doubts: out.Doubts}
	if err := t.run(ctx, q.Trials(), open); err != nil {
		return err
	}
	r.record(t.gaps...)
	r.WideningStopped = r.WideningStopped || ctx.Err() != nil && t.gaps != nil // An interrupted check does not pass.
	if q.Scenario != nil {
		r.record(verdict.Log(t.log))
	}
	var found verdict.Ledger
	for _, p := range open {
		trace, isFound := t.found[p.Name]
		switch {
		case !isFound:
		case q.facts().Excludes(trace.Needs), q.Module != nil:
			r.record(trace)
		default:
			if err := q.transfer(ctx, &trace); err != nil {
				return err
			}
			found = append(found, trace)
		}
	}
	return c.recordExplained(ctx, q, r, found)
}

// recordExplained records some traces with their diagnoses. The whole outcome decides which of them need one.
func (c *Checker) recordExplained(ctx context.Context, q request, a *answer, found verdict.Ledger) error {
	out := verdict.Of(a.facts, slices.Concat(a.ledger, found))
	added := slices.DeleteFunc(namesOf(out.Properties), func(name string) bool { return !out.HasTrace(name) || a.Outcome.HasTrace(name) })
	err := c.explain(ctx, q, out, added...)
	for _, name := range added {
		a.record(verdict.Trace{Property: *out.Result(name)})
	}
	return err
}

// transfer records the trace of a trial again with the question's constants and the bounds that the trace needs.
func (q request) transfer(ctx context.Context, found *verdict.Trace) error {
	if len(found.Needs) == 0 {
		found.Wider = nil
	} else {
		found.Wider.Changed, found.Wider.Command = keysOf(found.Needs), q.commandFor(found.Property)
	}
	q.Job.Set, q.Job.Options.Check = q.WithBounds(found.Needs), []string{found.Name}
	entries, err := q.withOwnConstants(ctx, &report.Outcome{Properties: []report.Property{found.Property}})
	for _, entry := range entries {
		if replayed, isTrace := entry.(verdict.Trace); isTrace {
			found.Property = replayed.Property
		}
	}
	return err
}

// commandFor returns the command that checks only p, or "" if p is a Go function, which no command knows.
func (q request) commandFor(p report.Property) string {
	if p.Own && p.Asked == "" {
		return ""
	}
	return q.commands.Raised(nil, p.Name)
}

// violates reports whether the steps of f decide its property with some other bounds.
func (q request) violates(f *traces.File, changes ...map[string]int) bool {
	c, err := q.Entry.Compare(f, q.Entry, q.WithBounds(changes...), [2]string{})
	return err == nil && c.Broken[1]
}

// decidingTrials returns the trials that can change a verdict. The others raise only bounds that the user has set.
func (q request) decidingTrials() []modes.Trial {
	isOpenBound := func(k report.Key) bool { return !slices.Contains(q.Written, k.Name) }
	return slices.DeleteFunc(slices.Clone(q.Trials()), func(trial modes.Trial) bool { return !slices.ContainsFunc(keysOf(trial.Raised), isOpenBound) })
}
