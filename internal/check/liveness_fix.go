package check

// This file decides the fix of a liveness violation of a mode or a release. A replay cannot
// show progress, and the fix can leave another stall, so the liveness check must pass with it.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// decideLivenessFixes removes each diagnosed fix that the plan refutes. The first
// counterexample of an unchanged mode then gets the first later mode that the plan confirms.
func (p *Plan) decideLivenessFixes(ctx context.Context, q *question) {
	if !q.PlansLiveness() || q.NoFixes {
		return
	}
	isFirst := true
	for i := range q.out.Properties {
		failed := &q.out.Properties[i]
		if failed.Trace == nil {
			continue
		}
		if failed.Kind.Temporal() && failed.Diagnosis != nil {
			if pass, isWhole := p.passWith(ctx, q.withFix(failed.Diagnosis), failed.Name); pass == nil {
				failed.Diagnosis, failed.Known, failed.Trace.Closed = nil, nil, nil
			} else if fix := failed.Trace.Closed; !isWhole && fix != nil && fix.Check.Verdict == traces.FixPasses {
				fix.Check.Verdict = traces.FixUndecided
			}
		}
		if failed.Kind.Temporal() && failed.Diagnosis == nil && isFirst && q.isUnchangedMode() {
			p.nameFixingMode(ctx, q.request, failed)
		}
		if failed.Kind.Temporal() && failed.Diagnosis == nil && p.lacksWork {
			q.stopDiagnosis(q.workRemedy("test the fixes"))
		}
		isFirst = false
	}
}

func (p *Plan) nameFixingMode(ctx context.Context, q request, failed *report.Property) {
	for _, mode := range q.Scenario.Catalog.After(q.Scenario.Mode.Name) {
		changed, err := q.inMode(&mode)
		if err != nil {
			continue
		}
		if pass, isWhole := p.passWith(ctx, changed, failed.Name); pass != nil {
			extent, result := "within these bounds", traces.FixPasses
			if !isWhole {
				extent, result = "with "+pass.within.String(), traces.FixUndecided
			}
			failed.Trace.Closed = &traces.Fix{Rules: mode.Name, Ref: mode.Ref, Check: &traces.FixResult{Verdict: result},
				Words: fmt.Sprintf("Fixed by %s: %s. In %s mode, the property holds %s.", mode.Ref, mode.Rule, mode.Name, extent)}
			failed.Diagnosis = &report.Diagnosis{Kind: string(diagnose.Released), Ticket: mode.Ref, Keys: modeKeys(q, changed, &mode),
				States: pass.out.States.Distinct, Exhaustive: isWhole, Confirmed: true}
			return
		}
	}
}

// passWith returns the largest complete search of a changed request if a property holds in it, and otherwise nil.
// It also reports whether that search has all bounds of the request. A fix decides no exit code,
// so its searches have the limit of the smaller ones.
func (p *Plan) passWith(ctx context.Context, changed request, property string) (_ *livenessSearch, isWhole bool) {
	if !slices.Contains(changed.LivenessProperties(), property) {
		return nil, false // The model rejects the changed constants.
	}
	changed = changed.undiagnosed().forLiveness([]string{property})
	changed.Job.Options = limitsOf(changed.Job.Options)
	changed.Job.Options.Progress = namingViolation(changed.Job.Options.Progress, "")
	changed.Job.Options.MaxStates = p.affordableLiveness()
	trial := p.checker.newPlan(changed, nil)
	err := trial.runAll(ctx)
	p.starved = p.starved || trial.starved
	f := trial.liveness
	p.lacksWork = p.lacksWork || trial.lacksWork && len(f.counterexamples) == 0
	isComplete := err == nil && f.answer != nil && f.limits == nil
	if !isComplete || len(f.counterexamples)+len(f.suspected) > 0 {
		return nil, false
	}
	if f.answer.out.Properties[0].Verdict != model.Holds {
		return nil, false
	}
	return f.answer, f.isWhole()
}

// withFix returns the request with the version and the constants of a fix.
func (q request) withFix(d *report.Diagnosis) request {
	before := modes.Values(q.Entry, q.Job.Set)
	q.Job.Set = maps.Clone(q.Job.Set)
	if d.Version != "" {
		q.Job.Set[q.Entry.Variants().Key()] = d.Version
	}
	for _, key := range d.Keys {
		registry.Assign(q.Entry, q.Job.Set, key.Name, key.Value, nil)
	}
	q.Liveness = q.Liveness.Changed(before, modes.Values(q.Entry, q.Job.Set))
	return q
}

// inMode returns the request with the constants of another mode.
func (q request) inMode(mode *modes.Mode) (_ request, err error) {
	q.Scenario, q.Liveness = new(*q.Liveness.Scenario), new(*q.Liveness)
	q.Scenario.Mode, q.Liveness.Scenario = mode, q.Scenario
	q.Job.Set, err = mode.Apply(q.Entry, q.Job.Set)
	return q, err
}

// modeKeys returns the constants by which a mode differs from that of q.
func modeKeys(q, changed request, mode *modes.Mode) (keys []report.Key) {
	own := q.Scenario.Catalog.Constants(q.Entry, mode)
	for _, name := range slices.Sorted(maps.Keys(own)) {
		if value := changed.Job.Set[name]; value != "" && value != q.Job.Set[name] {
			keys = append(keys, report.Key{Name: name, Value: value})
		}
	}
	return keys
}
