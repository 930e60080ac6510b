package check

// This file decides the fix of a liveness violation of a mode or a release. A replay cannot show
// progress, and one search can miss another stall, so every search of the plan must pass with the fix.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/internal/view/fixcheck"
	"mc/model"
	"mc/report"
	"mc/run/internal/diagnose"
	"mc/run/internal/modes"
	"mc/run/registry"
	"mc/traces"
)

// decideProgressFixes removes each diagnosed fix that the plan refutes. The first
// counterexample of an unchanged mode then gets the first later mode that the plan confirms.
func (p *Plan) decideProgressFixes(ctx context.Context, q *question) {
	if q.Progress == nil || q.undiagnosed {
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
			failed.Trace.Closed = &traces.Cure{Rules: mode.Name, Ref: mode.Ref, Check: &fixcheck.Result{Verdict: fixcheck.Passes},
				Words: fmt.Sprintf("Fixed by %s: %s. In %s mode, the property holds in every search of this check.", mode.Ref, mode.Rule, mode.Name)}
			failed.Diagnosis = &report.Diagnosis{Kind: string(diagnose.Released), Ticket: mode.Ref, Keys: modeKeys(q, changed, &mode),
				States: out.States.Distinct, Exhaustive: true, Confirmed: true}
			return
		}
	}
}

// passWith returns the outcome of the plan for a changed request if a property holds in it, and otherwise nil.
func (p *Plan) passWith(ctx context.Context, changed Request, property string) *report.Outcome {
	changed.Job.Options.Progress = namingViolation(changed.Job.Options.Progress, "")
	changed = changed.Undiagnosed()
	if !slices.Contains(progressProperties(changed.Target), property) {
		return nil // The model rejects the changed constants.
	}
	trial := &Plan{checker: p.checker, requested: &question{Request: changed}, spent: p.spent}
	out, err := trial.searchProgress(ctx, changed, []string{property})
	p.spent, p.starved = trial.spent, p.starved || trial.starved
	if err != nil || out.Properties[0].Verdict != model.Holds {
		return nil
	}
	return out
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
	q.Progress = q.Progress.Changed(before, modes.Values(q.Entry, q.Job.Set))
	return q
}

// inMode returns the request with the constants of another mode.
func (q Request) inMode(mode *modes.Mode) (_ Request, err error) {
	q.Scenario, q.Progress = new(*q.Scenario), new(*q.Progress)
	q.Scenario.Mode, q.Progress.Scenario = mode, q.Scenario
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
