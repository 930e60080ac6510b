package check

// This file replays the regression traces of a suite.

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/model"
	"mc/report"
	"mc/run/internal/judgement"
	"mc/run/internal/regression"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/traces"
)

// replay takes the steps of a regression trace. A violation fails unless the trace's spec expects it.
// A trace that cannot be replayed tests nothing, so its result is inconclusive.
func (c *Checker) replay(ctx context.Context, saved suite.Saved, b Batch) Result {
	spec, property := saved.Trace.Spec, saved.Trace.Property.Name
	var out *report.Outcome
	entry, err := regression.Model(ctx, c.Suite.Models, c.Suite.Runtime.AllowExec, saved.Trace)
	if err == nil {
		out, err = regression.ByStates(entry, saved.Trace)
	}
	if errors.As(err, new(*traces.Divergence)) || err == nil && out.Verdict != model.Violated {
		out, err = regression.ByActions(entry, saved.Trace)
	}
	if err != nil {
		return Result{Name: saved.File, Code: verdict.Inconclusive,
			Err: fmt.Errorf("%s: the saved trace can no longer be replayed: %v; if the trace is obsolete, delete the file", saved.File, err)}
	}
	expect := map[string]specfile.Expectation{}
	for _, q := range b.Requests {
		isSource := q.Spec.Name == spec.Name || slices.Contains(q.Spec.Formerly, spec.Name)
		if isSource && q.Spec.Expect[property].Verdict == model.Violated {
			expect[property] = specfile.Expectation{Verdict: out.Verdict}
		}
	}
	r := &report.Report{Subject: report.Subject{Name: saved.File, Title: spec.Title}, Outcome: out, Saved: saved.File}
	j := judgement.Of(out, expect, b.Strict)
	judgement.Record(r, j)
	return Result{Name: saved.File, Report: r, Code: verdict.Code(j.Code)}
}
