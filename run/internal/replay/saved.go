package replay

// This file judges the current model by a trace that a suite keeps.

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"mc/internal/budget"
	"mc/model"
	"mc/report"
	"mc/run/internal/diagnose"
	"mc/run/internal/load"
	"mc/run/internal/regression"
	"mc/run/suite"
	"mc/traces"
)

// repeatedStates limits a search that a spec of the suite repeats in full.
const repeatedStates = 100_000

// SavedJudge judges the saved traces of a suite.
type SavedJudge struct {
	Loader *load.Loader
	Strict bool // a changed property makes the result inconclusive
}

// Judge returns a violation if the current model still has the bug of a trace, and a pass if the bug is fixed.
// A *registry.EvaluationError is the bug of a trace that ends in an error. Any other error says why neither is known.
// isRepeated says that the trace's spec decides the same question in this command.
func (s SavedJudge) Judge(ctx context.Context, saved suite.Saved, isRepeated bool) (*report.Outcome, error) {
	f, search := saved.Trace, s.Loader.Search
	l := load.New(s.Loader.Host, load.Request{Search: search, Runtime: s.Loader.Runtime})
	l.Notify = func(string) {} // Edits since the recording are normal in a suite.
	ctx, stop := budget.Start(ctx, budget.Limits{Time: search.Timeout, Memory: search.Memory})
	defer stop()

	current := currentSettings(ctx, l, f, specOf(l, f, saved.File))
	if out := violation(ctx, l, current.trace); out != nil {
		current.noteKept(s.Loader, saved.File)
		return out, nil
	}
	j := &judging{isSaved: true, maxStates: cmp.Or(search.MaxStates, diagnose.MaxCheckedStates), acceptsRedefinition: !s.Strict}
	if isRepeated {
		j.maxStates = min(j.maxStates, repeatedStates)
	}
	c, err := j.compare(ctx, l, f, saved.File, "")
	switch {
	case err != nil:
		return nil, err
	case j.result.Err != nil:
		return nil, j.result.Err
	case c.Broken[1]:
		counterexample, err := c.Counterexample()
		return failed(ctx, l, f, cmp.Or(counterexample, f)), err
	case c.Remaining != nil:
		return failed(ctx, l, f, c.Remaining), nil
	case c.Confirmed:
		return regression.Passed(f, c.Evidence), nil
	case j.result.Limited && isRepeated:
		return regression.Passed(f, fmt.Sprintf("The spec %s has the constants of this trace, so its result decides.", f.Spec.Name)), nil
	}
	return nil, errors.New(cmp.Or(c.Caveat, "the trace is not a counterexample to a property"))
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
