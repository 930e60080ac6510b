package check

// This file ends a check that has a run directory. The searcher has saved each of its searches there.

import (
	"context"
	"slices"

	"mc/internal/report"
	"mc/internal/report/judge"
)

// storedVerdict returns the report that an earlier attempt has saved but not delivered, or nil.
func (c *Checker) storedVerdict(q request) *report.Report {
	r := c.RunDir.Verdict(q.Entry)
	if r != nil {
		r.Log = q.Warnings
		r.Log.Add(r.Outcome.Warnings...)
	}
	return r
}

// needsFreshCheck reports whether former defaults may have decided a report. They can hide a violation, or make a property vacuous.
func (q request) needsFreshCheck(r *report.Report) bool {
	return q.Fresh != nil && (r.Code == judge.OK || r.Code == judge.Unmet)
}

// confirmFresh repeats the check of a run that keeps former defaults. It returns the
// report of the run if both pass, and otherwise that of the new check.
func (c *Checker) confirmFresh(ctx context.Context, q request, saved *report.Report) (*report.Report, error) {
	q.Keeper().Release()
	fresh, err := c.Plan(*q.Fresh).report(ctx)
	if err != nil || saved.Met() && fresh.Met() {
		return saved, err
	}
	fresh.IsFresh = true
	fresh.Notes = append(fresh.Notes, "The saved run began with other defaults. This result is for today's defaults.")
	return fresh, nil
}

// savePosition saves the report of a finished check. Any other report names the directory from which the check resumes.
func (c *Checker) savePosition(ctx context.Context, r *report.Report) {
	if c.RunDir == nil {
		return
	}
	if ctx.Err() != nil || c.RunDir.HasCheckpoint() || r.Code == judge.Inconclusive && isLimited(r) {
		r.Outcome.Run.Checkpoint = c.RunDir.Dir()
	} else if !r.IsFresh { // The directory holds another question.
		c.RunDir.SaveVerdict(r)
	}
}

// isLimited reports whether a higher limit may complete a check. No limit closes another gap, such as a waiver or a constraint.
func isLimited(r *report.Report) bool {
	kinds := []judge.OmissionKind{judge.SmallBounds, judge.SuspectedViolation, judge.UncheckedProperty, judge.UnfinishedEvaluation}
	isMistake := func(m judge.Omission) bool { // in a TLA+ module, or in an earlier reading of it
		return m.Kind == judge.UncheckedProperty && (m.File != "" || m.Property == "")
	}
	hasLimitedGap := slices.ContainsFunc(r.Gaps, func(m judge.Omission) bool { return slices.Contains(kinds, m.Kind) && !isMistake(m) })
	hasOpenControl := slices.ContainsFunc(r.Controls, func(c report.Control) bool { return c.Result == report.ControlInconclusive })
	ranControls := r.Outcome.Omitted.OfKind(judge.SkippedControl) == nil
	return len(r.Outcome.Cut.Reasons) > 0 || r.WideningStopped || hasLimitedGap || hasOpenControl && ranControls
}
