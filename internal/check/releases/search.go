package releases

// This file runs the searches of a survey.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
)

// Row is one combination of faults.
type Row struct {
	modes.SurveyRow
	Base  map[string]string // the constants without any fix
	Check []string

	searches  map[string]*Search // by their patch
	hasPassed bool               // with some patch
}

// Search is the result of a row with some fixes.
type Search struct {
	Row       *Row
	Patch     map[string]string // the constants of the fixes
	Verdict   model.Verdict     // holds, violated or inconclusive
	Violation report.Property   // of the most important violated invariant
	Budgets   []explorer.BudgetUse
	States    uint64

	hasNoFix bool
}

// Constants returns the constants with which the search ran.
func (s *Search) Constants() map[string]string { return collect.Merged(s.Row.Base, s.Patch) }

// rows returns the rows that apply to the release and to the selected invariants.
func (q Request) rows() (rows []*Row) {
	values := modes.Values(q.Entry, q.Job.Set)
	for _, declared := range q.Rows {
		check := slices.DeleteFunc(declared.Properties(), func(name string) bool { return q.Only != nil && !slices.Contains(q.Only, name) })
		applies := len(check) > 0
		for name, value := range declared.Requires {
			applies = applies && values[name] == value
		}
		if applies {
			rows = append(rows, &Row{SurveyRow: declared, Base: collect.Merged(declared.Constants(), q.Job.Set), Check: check, searches: map[string]*Search{}})
		}
	}
	return rows
}

// search searches a row with a patch, unless it has done so before.
func (s *surveyor) search(ctx context.Context, row *Row, patch map[string]string) (*Search, error) {
	key := fmt.Sprint(patch)
	if known := row.searches[key]; known != nil {
		return known, nil
	}
	result := &Search{Row: row, Patch: patch, Verdict: model.Inconclusive}
	row.searches[key] = result
	if s.hasEnded(ctx) {
		return result, nil
	}
	s.lookAhead(row, patch)
	checked := s.queued[row].Result()
	delete(s.queued, row)
	out := checked.out
	if checked.err != nil {
		return nil, checked.err
	}
	result.States, result.Budgets = out.States.Distinct, out.Budgets
	isUndecided := func(p report.Property) bool { return p.Verdict != model.Holds || p.Waived != "" }
	switch i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return p.Trace != nil }); {
	case i >= 0:
		result.Verdict, result.Violation = model.Violated, out.Properties[i]
	case out.Exhaustive && !slices.ContainsFunc(out.Properties, isUndecided):
		result.Verdict, row.hasPassed = model.Holds, true
	case s.hasEnded(ctx):
	case len(out.Cut.Reasons) > 0:
		s.stop(out.Cut.Reasons[0].String())
	default:
		s.stop("a search without a verdict")
	}
	return result, nil
}

// check runs a search. If the row is expected to fail, a restricted search finds the counterexample sooner.
func (s *surveyor) check(ctx context.Context, search *Search) (*report.Outcome, error) {
	if row := search.Row; row.FailsByDesign() {
		job := s.job(search)
		job.Method, job.Options.MaxStates = registry.Restricted, min(job.Options.MaxStates, row.Scenario.Catalog.RestrictedStates)
		job.Minimize = false
		if out, err := s.Entry.Check(ctx, job); err != nil || out.Verdict == model.Violated {
			return out, err
		}
	}
	return s.Entry.Check(ctx, s.job(search))
}

// job returns a search that ends only at a violation of the row's main invariant, so that a bug shows its worst effect.
func (s *surveyor) job(search *Search) registry.Job {
	job, given, row := s.Job, s.Job.Options, search.Row
	job.Set = search.Constants()
	job.Options = explorer.Options{Check: row.Check, SupersededBy: map[string]string{}, Workers: given.Workers, Memory: given.Memory,
		MaxStates: cmp.Or(given.MaxStates, row.Scenario.Catalog.MaxStates), Progress: given.Progress}
	for _, name := range row.Check[1:] {
		job.Options.SupersededBy[name] = row.Check[0]
	}
	vocabulary, err := s.Entry.Vocabulary(job.Set) // The search reports the error.
	job.Options.Symmetry = err == nil && vocabulary.Asymmetric == ""
	return job
}

func (s *surveyor) stop(limit string) { s.stopped = cmp.Or(s.stopped, limit) }

// hasEnded reports whether ctx has ended, and records the reason.
func (s *surveyor) hasEnded(ctx context.Context) bool {
	limit := diagnose.LimitOf(ctx)
	s.stop(string(limit))
	return limit != ""
}

// firstFailure returns the first search that does not pass with a patch, or nil. It omits the rows that fail by design.
func (s *surveyor) firstFailure(ctx context.Context, rows []*Row, patch map[string]string) (*Search, error) {
	for _, row := range rows {
		if row.FailsByDesign() {
			continue
		}
		if result, err := s.search(ctx, row, patch); err != nil || result.Verdict != model.Holds {
			return result, err
		}
	}
	return nil, nil
}
