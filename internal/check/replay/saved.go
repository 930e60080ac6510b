package replay

// This file judges the current model by a trace that a suite keeps.

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"mc/internal/base/budget"
	"mc/internal/base/program"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/regression"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/model"
	"mc/traces"
)

// repeatedStates limits a search that a spec of the suite repeats in full.
const repeatedStates = 100_000

// Stopped says which interrupt or limit has ended the judgement of a saved trace. The trace itself is not at fault.
type Stopped struct{ Reason string }

func (e *Stopped) Error() string { return e.Reason }

// ErrInterrupted is the [Stopped] of an interrupt.
var ErrInterrupted = &Stopped{"not checked, because mc was interrupted"}

// SavedJudge judges the saved traces of a command, one at a time. They share loaded modules and searches.
type SavedJudge struct {
	loader   *load.Loader
	modules  tlaload.Modules
	searcher *suite.Searcher
}

// NewSavedJudge returns a judge with the limits and the result cache of a loader.
func NewSavedJudge(l *load.Loader) *SavedJudge {
	return &SavedJudge{loader: l, searcher: &suite.Searcher{Cache: l.Cache}}
}

// Judge returns a violation if the current model still has the bug of a trace, and a pass if the bug is fixed.
// The omissions of a pass are the reasons to doubt it. isDecided reports whether a spec decides the
// same question in this command. The log receives the warnings, also those of shared modules and searches.
//
// A *registry.EvaluationError is the bug of a trace that ends in an error. A *Stopped names the
// interrupt or the limit that ended the work. Any other error says why the trace cannot be judged.
func (s *SavedJudge) Judge(ctx context.Context, saved regression.Saved, isDecided func(*traces.File) bool, log *warning.Log) (*report.Outcome, error) {
	f, search := saved.Trace, s.loader.Search
	host := s.loader.Host
	host.CheckOutputs = func() error { return nil } // That check examines the whole suite, and has covered every spec that a trace can have.
	l := load.New(host, load.Request{Search: search, Runtime: s.loader.Runtime}).Logging(log)
	l.Notify, l.Modules = func(string) {}, &s.modules // Edits since the recording are normal in a suite.
	ctx, stop := budget.Start(ctx, budget.Limits{Time: search.Timeout, Memory: search.Memory})
	defer stop()

	current := currentSettings(ctx, l, f, saved.File, withOwnNames(l, specOf(l, f, saved.File)))
	judged := current.present.trace(current.trace)
	if out := violation(ctx, l, judged); out != nil {
		noteKept(s.loader, saved.File, current.kept)
		return out, nil
	}
	j := &judging{isSaved: true, maxStates: cmp.Or(search.MaxStates, diagnose.MaxCheckedStates), searcher: s.searcher}
	isRepeated := isDecided(current.present.trace(f))
	if isRepeated {
		j.maxStates = min(j.maxStates, repeatedStates)
	}
	c, err := j.compare(ctx, l, f, saved.File, "", &current)
	noteKept(s.loader, saved.File, j.kept)
	passed := func(evidence string) (*report.Outcome, error) {
		out := regression.Passed(f, evidence)
		out.Omitted = judge.OfDoubts(j.doubts)
		if j.isWeakened {
			out.Omitted[0] = judge.Omission{Kind: judge.DoubtedTrace, Text: j.doubts[0],
				Accept: "If the new property is right, delete " + program.Quote(saved.File) + ", which no longer detects its bug."}
		}
		return out, nil
	}
	switch {
	case err != nil:
		return nil, cmp.Or(stopped(ctx, l, err), err)
	case j.result.Err != nil:
		return nil, j.result.Err
	case c.Broken[1]:
		counterexample, err := c.Counterexample()
		return failed(ctx, l, f, cmp.Or(counterexample, f)), err
	case c.Remaining != nil:
		return failed(ctx, l, f, c.Remaining), nil
	case c.Confirmed:
		return passed(c.Evidence)
	case j.result.Limited && isRepeated && !j.isAlternative:
		return passed(fmt.Sprintf("The spec %s has the constants of this trace, so its result decides.", f.Spec.Name))
	case j.result.Limited:
		return nil, &Stopped{Reason: c.Caveat + "; raise " + l.Option("max-states")}
	case j.result.OutOfMemory:
		err = budget.ErrMemory
	case load.IsEvaluationError(j.result.SearchErr):
		return nil, cmp.Or(stopped(ctx, l, nil), j.result.SearchErr)
	}
	return nil, cmp.Or(stopped(ctx, l, err), errors.New(cmp.Or(c.Caveat, "the trace is not a counterexample to a property")))
}

// stopped returns a *Stopped if an interrupt or a limit has ended ctx or caused err, which may be nil.
func stopped(ctx context.Context, l *load.Loader, err error) error {
	switch err = errors.Join(budget.Err(ctx), err); {
	case errors.Is(err, context.DeadlineExceeded):
		return &Stopped{Reason: fmt.Sprintf("the time limit of %v was reached; raise %s", l.Search.Timeout, l.Option("timeout"))}
	case errors.Is(err, budget.ErrMemory):
		return &Stopped{Reason: "the memory limit was reached; raise " + l.Option("memory")}
	case ctx.Err() != nil:
		return ErrInterrupted
	}
	return nil
}

// failed returns the outcome of f, given a counterexample of the current model.
func failed(ctx context.Context, l *load.Loader, f, counterexample *traces.File) *report.Outcome {
	entry, _ := l.ModelOf(ctx, counterexample) // The outcome is a violation even without the model.
	return regression.Failed(entry, f, counterexample)
}

// violation returns the outcome of the recorded states if they violate the property of f in the current model, or nil.
func violation(ctx context.Context, l *load.Loader, f *traces.File) *report.Outcome {
	if entry, err := l.ModelOf(ctx, f); err == nil && f.Property.Name != "" { // The comparison reports any error.
		if out, err := regression.ByStates(entry, f); err == nil && out.Verdict == model.Violated {
			return out
		}
	}
	return nil
}
