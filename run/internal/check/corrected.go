package check

import (
	"context"
	"fmt"
	"maps"

	"mc/report"
	"mc/run/internal/load"
	"mc/run/specfile"
	"mc/run/suite"
)

// maxUncorrectedStates limits the search that repeats a check with the uncorrected presets.
const maxUncorrectedStates = 1_000_000

// noteCorrection adds a note if a spec that fails its expectations meets them with the
// presets of earlier mc releases. An error only means that it does not.
func (c *Checker) noteCorrection(ctx context.Context, q Request, r *report.Report) {
	if !r.Subject.Announced && q.Spec.Script() == nil || !q.isOneSearchAsWritten() || q.Spec.Uncorrected || specfile.IsModule(q.Spec.Model) {
		return
	}
	spec, err := specfile.Parse(q.Spec.File(), []byte(q.Spec.Text))
	v := q.Entry.Variants()
	if err != nil || v.VersionKey() == "" || len(spec.Adopt(v.Key())) > 0 || spec.Set[v.VersionKey()] != "" || v.Former(maps.Clone(spec.Constants())) == nil {
		return
	}
	spec.Uncorrected = true
	t, err := load.Resolve(c.Suite, spec)
	if err != nil {
		return
	}
	o := &t.Job.Options
	o.Workers, o.Memory, o.Timeout = q.Job.Options.Workers, q.Job.Options.Memory, q.Job.Options.Timeout
	o.MaxDepth, o.MaxStates = q.Job.Options.MaxDepth, q.Job.Options.MaxStates // Otherwise a limit would look like a correction.
	if o.MaxStates == 0 || o.MaxStates > maxUncorrectedStates {
		o.MaxStates = maxUncorrectedStates
	}
	out, err := suite.Run(ctx, t.Entry, spec, t.Job)
	if err == nil && (Request{Target: t, Strict: q.Strict}).passes(out) {
		r.Notes = append(r.Notes, fmt.Sprintf("this spec passes with the model of an earlier mc release, which has since been corrected; "+
			"update the spec, or add %s: %s to its set section to keep the old model", v.VersionKey(), v.Releases.Uncorrected))
	}
}

// isOneSearchAsWritten reports whether the search that the text of the spec describes decides the whole check.
// Only then does that search show that the same command would pass with other presets.
func (q Request) isOneSearchAsWritten() bool {
	o := q.Overrides
	isOverridden := o.ChangesCheck() || o.Deadlock || len(o.Expect) > 0
	return !isOverridden && q.Widen != Always && q.Scenario == nil && len(q.Grid)+len(q.Controls) == 0
}
