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
	if !q.PlansLiveness() || q.undiagnosed {
		return
	}
	isFirst := true
	for i := range q.out.Properties {
		failed := &q.out.Properties[i]
		if failed.Trace == nil {
			continue
		}
		if failed.Kind.Temporal() && failed.Diagnosis != nil && p.passWith(ctx, q.withFix(failed.Diagnosis), failed.Name) == nil {
			failed.Diagnosis, failed.Known, failed.Trace.Closed = nil, nil, nil
		}
		if failed.Kind.Temporal() && failed.Diagnosis == nil && isFirst && q.isUnchangedMode() {
			p.nameFixingMode(ctx, q.Request, failed)
		}
		isFirst = false
	}
}

func (p *Plan) nameFixingMode(ctx context.Context, q Request, failed *report.Property) {
	for _, mode := range q.Scenario.Catalog.After(q.Scenario.Mode.Name) {
		changed, err := q.inMode(&mode)
		if err != nil {
			continue
		}
		if out := p.passWith(ctx, changed, failed.Name); out != nil {
			failed.Trace.Closed = &traces.Cure{Rules: mode.Name, Ref: mode.Ref, Check: &traces.FixResult{Verdict: traces.FixPasses},
				Words: fmt.Sprintf("Fixed by %s: %s. In %s mode, the property holds %s.", mode.Ref, mode.Rule, mode.Name, extentOf(out))}
			failed.Diagnosis = &report.Diagnosis{Kind: string(diagnose.Released), Ticket: mode.Ref, Keys: modeKeys(q, changed, &mode),
				States: out.States.Distinct, Exhaustive: true, Confirmed: true}
			return
		}
	}
}

// extentOf says for which bounds the only property of an outcome holds.
func extentOf(out *report.Outcome) string {
	if len(out.Omitted) == 0 {
		return "within these bounds"
	}
	return "with " + out.Properties[0].Bounds
}

// passWith returns the outcome of the plan for a changed request if a property holds in it, and otherwise nil.
func (p *Plan) passWith(ctx context.Context, changed Request, property string) *report.Outcome {
	if !slices.Contains(changed.LivenessProperties(), property) {
		return nil // The model rejects the changed constants.
	}
	changed = changed.Undiagnosed().forLiveness([]string{property})
	changed.Job.Options = limitsOf(changed.Job.Options)
	changed.Job.Options.Progress = namingViolation(changed.Job.Options.Progress, "")
	trial := p.checker.newPlan(changed, nil)
	trial.spent = p.spent
	err := trial.runAll(ctx, trial.required)
	p.spent, p.starved = trial.spent, p.starved || trial.starved
	if err != nil || trial.requested.out.Properties[0].Verdict != model.Holds || len(trial.liveness.suspected) > 0 {
		return nil
	}
	return trial.requested.out
}

// withFix returns the request with the version and the constants of a fix.
func (q Request) withFix(d *report.Diagnosis) Request {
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
func (q Request) inMode(mode *modes.Mode) (_ Request, err error) {
	q.Scenario, q.Liveness = new(*q.Liveness.Scenario), new(*q.Liveness)
	q.Scenario.Mode, q.Liveness.Scenario = mode, q.Scenario
	q.Job.Set, err = mode.Apply(q.Entry, q.Job.Set)
	return q, err
}

// modeKeys returns the constants by which a mode differs from that of q.
func modeKeys(q, changed Request, mode *modes.Mode) (keys []report.Key) {
	own := q.Scenario.Catalog.Constants(q.Entry, mode)
	for _, name := range slices.Sorted(maps.Keys(own)) {
		if value := changed.Job.Set[name]; value != "" && value != q.Job.Set[name] {
			keys = append(keys, report.Key{Name: name, Value: value})
		}
	}
	return keys
}
