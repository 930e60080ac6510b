package batch

// This file replays the regression traces of a suite.

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/replay"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/internal/tla"
	"mc/model"
	"mc/traces"
)

// replay judges the current model by a regression trace. A violation fails unless the trace's spec expects it.
func (b Batch) replay(ctx context.Context, savedJudge *replay.SavedJudge, saved regression.Saved, log *warning.Log) Result {
	interrupted := Result{Name: saved.File, Skipped: true, Code: judge.Interrupted, Err: replay.ErrInterrupted}
	if ctx.Err() != nil {
		return interrupted
	}
	spec, property := saved.Trace.Spec, saved.Trace.Property.Name
	out, err := savedJudge.Judge(ctx, saved, b.decides, log)
	switch code, _ := load.ModuleCode(err); {
	case errors.Is(err, replay.ErrInterrupted):
		return interrupted
	case property == "" && errors.As(err, new(*registry.EvaluationError)):
		return failedReplay(saved, code, fmt.Errorf("the model still reaches an error: %w", err))
	case errors.As(err, new(*replay.Stopped)):
		return failedReplay(saved, judge.Inconclusive, fmt.Errorf("the saved trace was not checked: %w", err))
	case load.IsEvaluationError(err):
		return failedReplay(saved, judge.Inconclusive, fmt.Errorf("the saved trace is inconclusive until you repair this error in the module: %v", err))
	case err != nil:
		return failedReplay(saved, judge.Inconclusive, fmt.Errorf("the saved trace is inconclusive: %v; record it again, or delete the file if the trace is obsolete", err))
	}
	expect := map[string]specfile.Expectation{}
	for _, q := range b.originsOf(saved) {
		if q.Spec.Expect[property].Verdict == model.Violated {
			expect[out.Properties[0].Name] = specfile.Expectation{Verdict: out.Verdict}
		}
	}
	r := &report.Report{Subject: report.Subject{Name: saved.File, Title: spec.Title}, Outcome: out, Saved: saved.File}
	j := suite.Judge(out, &specfile.Spec{Expect: expect}, b.Strict) // Each expectation is about one property.
	suite.Record(r, j, false)
	return Result{Name: saved.File, Report: r, Code: j.Code}
}

// decides reports whether a spec of the batch searches or proves the property of a trace with its settings.
func (b Batch) decides(f *traces.File) bool {
	return slices.ContainsFunc(b.Targets, func(q load.Target) bool { return repeatsSearchOf(q, f) || provesPropertyOf(q, f) })
}

// originsOf returns the requests whose spec has recorded a trace. Of the specs with
// its name and its model, those are the nearest ones within the suite that keeps the trace. The recorded files break a tie.
func (b Batch) originsOf(saved regression.Saved) (origins []load.Target) {
	dir, _ := regression.SuiteOf(saved.File)
	nearest := math.MaxInt
	for _, q := range b.Targets {
		if !recorded(q, saved.Trace) {
			continue
		}
		place, err := filepath.Rel(sourcefs.Abs(dir), sourcefs.Abs(q.Spec.File()))
		depth := strings.Count(place, string(filepath.Separator))
		switch {
		case !checksModelOf(q, saved.Trace), err != nil, !filepath.IsLocal(place), depth > nearest:
		case depth < nearest:
			origins, nearest = []load.Target{q}, depth
		default:
			origins = append(origins, q)
		}
	}
	readsOtherFiles := func(q load.Target) bool { return !hasFilesOf(q.Entry.Module(), saved.Trace) }
	if exact := slices.DeleteFunc(slices.Clone(origins), readsOtherFiles); len(exact) > 0 {
		return exact
	}
	return origins
}

// recorded reports whether a trace names the spec of q as its origin.
func recorded(q load.Target, f *traces.File) bool {
	return q.Spec.Name == f.Spec.Name || slices.Contains(q.Spec.Formerly, f.Spec.Name)
}

// checksModelOf reports whether q checks the Go model or the TLA+ module on which a trace is replayed.
func checksModelOf(q load.Target, f *traces.File) bool {
	module := q.Entry.Module()
	if module == nil || f.Source == nil {
		return q.Entry != nil && q.Entry.Name() == f.Model
	}
	recorded, err := f.Source.Find()
	return err == nil && (builtin.Is(recorded.Module) || load.IsSamePath(recorded.Module, module.System().Source.Module))
}

// repeatsSearchOf reports whether q searches the model of a trace with its constants, and must prove its property.
func repeatsSearchOf(q load.Target, f *traces.File) bool {
	o, property := q.Job.Options, f.Property.Name
	_, hasExpectation := q.Spec.Expect[property]
	isPlainSearch := isSearch(q) && len(q.Spec.Grid) == 0 && o.MaxDepth == 0 && f.Explored != nil
	hasOwnRuns := q.Spec.Steps != nil || q.Spec.Init != nil
	hasOtherFairness := f.Source == nil && f.Loop != nil && f.Loop.Fairness != o.Fairness
	if !isPlainSearch || hasOwnRuns || hasOtherFairness {
		return false
	}
	hasSameModel := q.Entry != nil && q.Entry.Name() == f.Model && slices.Equal(q.Job.Without, f.Without)
	if !recorded(q, f) || !hasSameModel {
		return false
	}
	if hasExpectation && q.Spec.Expect[property].Verdict != model.Holds || !slices.Contains(o.Check, property) {
		return false
	}
	if module := q.Entry.Module(); module != nil {
		return hasSourceOf(module, f)
	}
	recorded, err := registry.Values(q.Entry, f.Constants)
	current, _ := registry.Values(q.Entry, q.Job.Set) // The loader has accepted these.
	return err == nil && maps.Equal(recorded, current)
}

// provesPropertyOf reports whether q must prove the invariant of a trace for the trace's model and constants.
// Such a model often has infinitely many states, so no search could confirm a fix.
func provesPropertyOf(q load.Target, f *traces.File) bool {
	needsFullProof := !isSearch(q) && !q.Proof.AcceptsBounds && len(q.Spec.Expect) == 0
	if !needsFullProof || !recorded(q, f) {
		return false
	}
	module := q.Entry.Module()
	return slices.Contains(module.Invariants(), f.Property.Name) && hasSourceOf(module, f)
}

// hasSourceOf reports whether a specification has the files and the constants of a trace, and no further settings.
func hasSourceOf(module *tla.Spec, f *traces.File) bool {
	source, constants := module.System().Source, module.Constants()
	maps.DeleteFunc(constants, func(name, _ string) bool { // The replay reads these from the same configuration.
		return f.Constants[name] == "" && source.Set[name] == ""
	})
	return maps.Equal(constants, f.Constants) && hasFilesOf(module, f)
}

// hasFilesOf reports whether a specification, which may be nil, has the module, the configuration and the libraries of a trace.
func hasFilesOf(module *tla.Spec, f *traces.File) bool {
	if module == nil || f.Source == nil {
		return false
	}
	recorded, err := f.Source.Find()
	if err != nil {
		return false
	}
	source := module.System().Source
	before := append([]string{recorded.Module, recorded.Config}, recorded.Library...)
	now := append([]string{source.Module, source.Config}, source.Library...)
	return slices.EqualFunc(before, now, load.IsSamePath)
}

func failedReplay(saved regression.Saved, code judge.Code, cause error) Result {
	return Result{Name: saved.File, Code: code, Err: fmt.Errorf("%s: %w", saved.File, cause), Cause: cause}
}
