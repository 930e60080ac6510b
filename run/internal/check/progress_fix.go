package check

// This file names the mode that fixes the liveness violation of an earlier mode.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/model"
	"mc/report"
	"mc/run/internal/diagnose"
	"mc/run/internal/modes"
	"mc/traces"
)

// nameFixingMode gives the first liveness counterexample of an unchanged mode a fix: the
// first later mode in which every search of the plan passes. A replay cannot show progress.
func (p *Plan) nameFixingMode(ctx context.Context, q *question) {
	first := slices.IndexFunc(q.out.Properties, func(p report.Property) bool { return p.Trace != nil })
	if q.Progress == nil || q.undiagnosed || first < 0 || !q.isUnchangedMode() {
		return
	}
	failed := &q.out.Properties[first]
	if !failed.Kind.Temporal() || failed.Trace.Closed != nil {
		return
	}
	for _, mode := range q.Scenario.Catalog.After(q.Scenario.Mode.Name) {
		changed, err := q.inMode(&mode)
		if err != nil {
			continue
		}
		trial := &Plan{checker: p.checker, requested: &question{Request: changed}, spent: p.spent}
		out, err := trial.searchProgress(ctx, changed, []string{failed.Name})
		if p.starved = p.starved || trial.starved; err != nil || len(out.Cut.Reasons) > 0 {
			return // The counterexample stands without a fix.
		}
		if out.Properties[0].Verdict != model.Holds {
			continue
		}
		failed.Trace.Closed = &traces.Cure{Rules: mode.Name, Ref: mode.Ref,
			Words: fmt.Sprintf("Fixed by %s: %s. In %s mode, the property holds in every search of this check.", mode.Ref, mode.Rule, mode.Name)}
		failed.Diagnosis = &report.Diagnosis{Kind: string(diagnose.Released), Ticket: mode.Ref, Keys: modeKeys(q.Request, changed, &mode),
			States: out.States.Distinct, Exhaustive: true, Confirmed: true}
		return
	}
}

// inMode returns the request with the constants of another mode. Its searches show no progress of their own.
func (q Request) inMode(mode *modes.Mode) (_ Request, err error) {
	q.Scenario = new(*q.Scenario)
	q.Scenario.Mode, q.Job.Options.Progress = mode, namingViolation(q.Job.Options.Progress, "")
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
