package check

import (
	"context"
	"fmt"
	"maps"

	"mc/report"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/run/verdict"
)

// maxUncorrectedStates limits the search that repeats a check with the uncorrected presets.
const maxUncorrectedStates = 1_000_000

// noteCorrection adds a note if a spec that fails its expectations meets them with the
// presets of earlier mc releases. An error only means that it does not.
func (c *Checker) noteCorrection(ctx context.Context, q Request, r *report.Report) {
	if r.Met || !r.Subject.Announced && q.Spec.Script() == nil || q.Modified || q.Spec.Uncorrected || specfile.IsModule(q.Spec.Model) {
		return
	}
	spec, err := specfile.Parse(q.Spec.File(), []byte(q.Spec.Text))
	v := q.Entry.Variants()
	if err != nil || v.VersionKey() == "" || len(spec.Adopt(v.Key())) > 0 || spec.Set[v.VersionKey()] != "" || v.Former(maps.Clone(spec.Constants())) == nil {
		return
	}
	spec.Uncorrected = true
	entry, err := c.Suite.Resolve(spec)
	if err != nil {
		return
	}
	o := suite.Options(spec)
	o.Workers, o.Memory, o.Timeout = q.Job.Options.Workers, q.Job.Options.Memory, q.Job.Options.Timeout
	o.MaxDepth, o.MaxStates = q.Job.Options.MaxDepth, q.Job.Options.MaxStates // Otherwise a limit would look like a correction.
	if o.MaxStates == 0 || o.MaxStates > maxUncorrectedStates {
		o.MaxStates = maxUncorrectedStates
	}
	out, err := suite.Run(ctx, entry, spec, suite.Job(spec, o, q.Job.Version))
	if err == nil && verdict.Judge(out, spec.Expect, q.Strict).Code == verdict.OK {
		r.Notes = append(r.Notes, fmt.Sprintf("this spec passes with the model of an earlier mc release, which has since been corrected; "+
			"update the spec, or add %s: %s to its set section to keep the old model", v.VersionKey(), v.Releases.Uncorrected))
	}
}
