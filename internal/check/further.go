package check

// This file asks for the trials of a check, and for those of the same check with a fix.

import (
	"context"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/traces"
)

// tryFurther runs the trials of every open property, whatever has happened to the others.
// A survey or an automatic widening replaces the trials of the model's own properties.
func (c *Checker) tryFurther(ctx context.Context, q request, r *report.Report) error {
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
	ledger := append(verdict.Ledger{verdict.Search{Outcome: out}}, t.gaps...)
	var decided []string
	for _, p := range open {
		found, isFound := t.found[p.Name]
		if !isFound {
			continue
		}
		if !q.facts().Excludes(found.Needs) && q.Module == nil {
			if err := q.transfer(ctx, &found); err != nil {
				return err
			}
			decided = append(decided, p.Name)
		}
		ledger = append(ledger, found)
	}
	r.Outcome = verdict.Of(q.facts(), ledger)
	r.WideningStopped = r.WideningStopped || ctx.Err() != nil && t.gaps != nil // An interrupted check does not pass.
	if q.Scenario != nil {
		r.Outcome.Searches = slices.Concat(out.Searches, t.log)
	}
	return c.explainOnly(ctx, q, r.Outcome, decided)
}

// transfer records the trace of a trial again with the question's constants and the bounds that the trace needs.
func (q request) transfer(ctx context.Context, found *verdict.Trace) error {
	if len(found.Needs) == 0 {
		found.Wider = nil
	} else {
		found.Wider.Changed, found.Wider.Command = keysOf(found.Needs), q.commandFor(found.Property)
	}
	q.Job.Set, q.Job.Options.Check = q.WithBounds(found.Needs), []string{found.Name}
	own, err := q.withOwnConstants(ctx, &report.Outcome{Properties: []report.Property{found.Property}})
	if err == nil && own.HasTrace(found.Name) {
		found.Property = *own.Result(found.Name)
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

// askWithFix runs the trials that a check has after a fix. It implements [diagnose.Asker].
func (c *Checker) askWithFix(ctx context.Context, q request, ask diagnose.Question) (remaining *traces.File, isDecided bool) {
	if ask.Failed.Wider != nil { // The question has not changed its bounds.
		ask.Fixed.Set = q.withOwnValues(ask.Fixed.Set, ask.Failed.Wider.Changed)
	}
	q.Target = q.WithFix(ask.Fixed)
	q.Job.Options.Symmetry = q.Job.Options.Symmetry && q.allowsSymmetry()
	var parts []report.Property
	for _, name := range ask.Parts {
		parts = append(parts, report.Property{Name: name, Kind: ask.Failed.Kind, Own: ask.Failed.Own, Impact: ask.Failed.Impact})
	}
	trials := slices.DeleteFunc(q.decidingTrials(), func(trial modes.Trial) bool { return !q.Tries(trial, parts[0]) })
	if len(trials) == 0 || !ask.MaySearch {
		return nil, len(trials) == 0
	}
	t := &trialRun{request: q, checker: c, firstStates: ask.States}
	err := t.run(ctx, trials, parts)
	for _, name := range ask.Parts {
		if found, isFound := t.found[name]; isFound && !q.facts().Excludes(found.Needs) {
			return found.Trace, true
		}
	}
	isDoubt := func(e verdict.Entry) bool { _, is := e.(verdict.Doubt); return is }
	return nil, err == nil && !slices.ContainsFunc(t.gaps, isDoubt)
}

// withOwnValues returns a copy of set in which some constants have the values of the request.
func (q request) withOwnValues(set map[string]string, constants []report.Key) map[string]string {
	own, restored := modes.Values(q.Entry, q.Job.Set), map[string]string{}
	for _, k := range constants {
		restored[k.Name] = own[k.Name]
	}
	return collect.Merged(set, restored)
}

// decidingTrials returns the trials that can change a verdict. The others raise only bounds that the user has set.
func (q request) decidingTrials() []modes.Trial {
	isOpenBound := func(k report.Key) bool { return !slices.Contains(q.Written, k.Name) }
	return slices.DeleteFunc(slices.Clone(q.Trials()), func(trial modes.Trial) bool { return !slices.ContainsFunc(keysOf(trial.Raised), isOpenBound) })
}

// facts returns the part of a request that affects its verdicts.
func (q request) facts() verdict.Question {
	return verdict.Question{Written: q.Written, SupersededBy: q.Job.Options.SupersededBy}
}
