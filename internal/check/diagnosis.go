package check

// This file orders the steps of each counterexample, and names its fix.

import (
	"context"
	"slices"
	"sync"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/diagnose/known"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/traces"
)

// explain orders and diagnoses the counterexamples to some properties.
func (c *Checker) explain(ctx context.Context, q request, out *report.Outcome, properties ...string) error {
	if q.Scenario != nil && !q.Job.Minimize && !q.AnyTrace {
		reorderTraces(ctx, q, out, properties)
	}
	if q.NoFixes {
		return nil
	}
	return c.diagnose(ctx, q, out, properties...)
}

// diagnose names the fix of the counterexample to each of some properties.
func (c *Checker) diagnose(ctx context.Context, q request, out *report.Outcome, properties ...string) error {
	q.Job.Options.Warn = q.stopDiagnosis
	results := out.Properties
	showsOneFix := (q.isUnchangedMode() && !q.GroupsCauses() || q.showsWholeRun()) && !q.AllFixes && len(q.Spec.Expect) == 0
	if showsOneFix && c.Cache == nil { // A cached result also serves the other views.
		results = results[:1+slices.IndexFunc(results, func(p report.Property) bool { return diagnose.Applies(&p) })]
	}
	var failed []*report.Property
	for i, p := range results {
		if p.Trace != nil && slices.Contains(properties, p.Name) {
			failed = append(failed, &results[i])
		}
	}
	if failed == nil {
		return nil
	}
	bugs, err := c.knownBugs(q.Entry)
	if err != nil {
		return err
	}
	ask := func(ctx context.Context, question diagnose.Question) (*traces.File, bool) {
		return c.askWithFix(ctx, q, question)
	}
	if q.widens(out, true) {
		ask = diagnose.OpenEnded
	}
	question := diagnose.Counterexample{Models: c.Suite.Models, Entry: q.Entry, Ask: ask}
	if out.Timing != nil && q.Spec.AnyTiming {
		events, err := q.scriptEvents()
		if err != nil {
			return err
		}
		question = question.OfTimings(events.Schedule, q.Job.TimingStates())
	}
	_ = diagnose.Explain(q.withinWork(ctx), question, bugs, q.Job.Options, failed...) // A counterexample stands without a diagnosis.
	return nil
}

func (c *Checker) knownBugs(e *registry.Entry) ([]diagnose.Bug, error) {
	read, _ := c.bugs.LoadOrStore(e.Name(), sync.OnceValues(func() ([]diagnose.Bug, error) { return known.Bugs(c.Suite, e) }))
	return read.(func() ([]diagnose.Bug, error))()
}

func (q request) stopDiagnosis(reason string) { q.untestedFix.Store(&reason) }

func (q request) diagnosisStopped() bool { return q.untestedFix != nil && q.untestedFix.Load() != nil }

// undiagnosed returns a request that does not look for the fixes of its counterexamples.
func (q request) undiagnosed() request {
	q.NoFixes = true
	return q
}

// reorderTraces puts the steps of some counterexamples in the order that is easiest to read.
// It searches for no other traces, and keeps a trace that it cannot reorder.
func reorderTraces(ctx context.Context, q request, out *report.Outcome, properties []string) {
	for i := range out.Properties {
		if p := &out.Properties[i]; slices.Contains(properties, p.Name) && diagnose.Applies(p) && q.shortest() {
			if f, _, err := q.Entry.Minimize(p.Trace, traces.MinimizeOptions{States: 1, Context: ctx}); err == nil {
				p.Trace, p.Witness = f, f.Property.Witness
			}
		}
	}
}

func (q request) isUnchangedMode() bool {
	return q.Scenario != nil && q.Scenario.Mode != nil && len(q.Scenario.Changes) == 0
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
