// Package batch checks the specs and the saved traces of one command, and combines their exit codes.
package batch

import (
	"context"
	"fmt"
	"slices"
	"time"

	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/regression"
	"mc/internal/check/replay"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
)

// Batch is everything that one command checks.
type Batch struct {
	Traces    []regression.Saved // regression traces, which are replayed first
	Targets   []load.Target
	Unmatched []string // see [load.Selection]
	Strict    bool     // applies to Traces
	IsPart    bool     // a flag has selected only some of the specs
}

// Proofs returns the number of specs that state a proof.
func (b Batch) Proofs() int { return len(slices.DeleteFunc(slices.Clone(b.Targets), isSearch)) }

func isSearch(q load.Target) bool { return q.Proof == nil }

// Size returns the number of items in the batch.
func (b Batch) Size() int { return len(b.Traces) + len(b.Targets) + len(b.Unmatched) }

// Summary is the result of a batch.
type Summary struct {
	Code   judge.Code // the most severe code of any item
	Totals report.Totals

	// Interrupted is set if an interrupt left work undone. It is the report of the last spec that started.
	Interrupted  *report.Report
	NotRun       int // the number of specs that did not start
	TracesNotRun int // the number of saved traces that an interrupt left without a result
}

// Run checks a batch with the limits and the cache of the loader. It passes each result to emit, on the caller's goroutine and in the order
// of the batch, except that grids come first and proofs last. A fatal result or an error from emit ends the batch.
func (b Batch) Run(ctx context.Context, l *load.Loader, c *check.Checker, emit func(Result) error) (Summary, error) {
	start, r := time.Now(), &runner{Batch: b, checker: c, emit: emit}
	if err := r.replayTraces(ctx, replay.NewSavedJudge(l)); err != nil {
		return r.summary, err
	}
	if r.summary.Code != judge.OK || len(b.Unmatched) > 0 { // The report of the spec would contradict the batch.
		c.RunDir.WithholdVerdict()
	}
	grids := gridsInOrder(ctx, c, b.Targets)
	others := slices.DeleteFunc(slices.Clone(b.Targets), func(t load.Target) bool { return !isSearch(t) || runsFirst(t) })
	proofs := slices.DeleteFunc(slices.Clone(b.Targets), isSearch)
	r.audits = c.AuditActions(b.Targets, slices.Concat(grids, others), b.IsPart)
	r.checkAll(ctx, slices.Concat(grids, others, proofs))
	if r.noteInterrupt(ctx); r.err != nil {
		return r.summary, r.err
	}
	for _, config := range b.Unmatched {
		result := Result{Name: config, Err: UnmatchedError(config), Code: judge.Inconclusive}
		r.summary.addSpec(result)
		if err := emit(result); err != nil {
			return r.summary, err
		}
	}
	r.summary.Totals.Took = time.Since(start)
	return r.summary, nil
}

func (r *runner) replayTraces(ctx context.Context, savedJudge *replay.SavedJudge) error {
	for _, saved := range r.Traces {
		log := new(warning.Log)
		result := r.replay(ctx, savedJudge, saved, log)
		result.TraceWarnings = log.OfModule()
		r.summary.addTrace(result)
		if err := r.emit(result); err != nil {
			return err
		}
	}
	return nil
}

// UnmatchedError returns the error for a TLC configuration whose module is unknown.
func UnmatchedError(config string) error {
	return fmt.Errorf("%s was not checked, because mc cannot read it or cannot tell which module it belongs to; "+
		"put it beside its module and start its name with the module's name, or name both files in a YAML spec", config)
}

// discard frees the specifications of a request whose check has ended.
func discard(q load.Target) {
	q.Keeper().Discard()
	for _, control := range q.Controls {
		control.Keeper().Discard()
	}
}

func (s *Summary) addTrace(result Result) {
	s.Code = judge.Worse(s.Code, result.Code)
	s.Totals.Saved++
	switch {
	case result.Skipped:
		s.TracesNotRun++
	case result.Code == judge.Inconclusive:
		s.Totals.Undecided++
	case result.Code != judge.OK:
		s.Totals.Broken++
	}
	if r := result.Report; r != nil && len(r.Outcome.Omitted) > 0 {
		s.Totals.Omitting++
	}
}

func (s *Summary) addSpec(result Result) {
	s.Code = judge.Worse(s.Code, result.Code)
	s.Totals.Specs++
	switch {
	case result.Skipped:
		s.Totals.Skipped++
	case result.Code != judge.OK:
		s.Totals.Failed++
	}
	if result.Proof != nil && len(result.Proof.Omissions) > 0 {
		s.Totals.Omitting++
	}
	if result.Proof != nil && result.Proof.Cached {
		s.Totals.Cached++
	}
	if r := result.Report; r != nil {
		s.Totals.Unchecked += len(result.Target.Spec.Liveness)
		if len(r.Outcome.Omissions().Notable()) > 0 {
			s.Totals.Omitting++
		}
		if r.Cached {
			s.Totals.Cached++
		}
	}
}
