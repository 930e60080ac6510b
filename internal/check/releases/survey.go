// Package releases finds the bugs of a release, and the later releases that fix them.
//
// A search stops at its shortest counterexample, which hides the bugs with longer ones. [Survey]
// therefore applies the fix of each counterexample and searches again. It does so for several
// combinations of faults, and then drops the fixes that no search needs.
package releases

// This file finds the fixes with which a release passes its searches.

import (
	"context"
	"maps"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/model"
)

// maxFixes ends a survey whose fixes keep undoing each other.
const maxFixes = 40

// Request asks for the bugs of a release.
type Request struct {
	Entry *registry.Entry
	Job   registry.Job // selects the release, and has the limits of each search on states and memory
	Rows  []modes.SurveyRow
	Only  []string // if not nil, the invariants to check

	Known []diagnose.Bug
	Found func(*Bug) // receives each bug at once, even if its fix is dropped later; may be nil
}

// Result is the result of a survey.
type Result struct {
	Bugs     []*Bug    // in the order in which they were found; those without a fix come last
	Searches []*Search // one for each row, with all fixes

	// Prerequisites has the constants that the searches changed beside those of the fixes.
	Prerequisites map[string]string

	// Seen has every bug that had a fix, even if the other fixes made that one needless.
	Seen []*Bug

	Sufficient bool   // every search passes, apart from those that fail by design
	Stopped    string // the limit that left something undecided, or ""
}

type surveyor struct {
	Request
	earlyWork
	rows    []*Row
	bugs    []*Bug
	stopped string
}

// Survey applies fixes until every row passes. If the result is sufficient and no limit
// has stopped it, some row fails without any one of its fixes.
func Survey(ctx context.Context, q Request) (*Result, error) {
	rows := q.rows()
	s := &surveyor{Request: q, rows: rows, earlyWork: newEarlyWork(ctx)}
	defer s.close()
	if err := s.addFixes(ctx); err != nil {
		return nil, err
	}
	if err := s.finishCure(); err != nil {
		return nil, err
	}
	seen := slices.Clone(s.bugs)
	failure, err := s.firstFailure(ctx, rows, s.patch(s.bugs))
	if failure == nil && err == nil {
		err = s.dropNeedlessFixes(ctx)
	}
	if err != nil {
		return nil, err
	}
	result := &Result{Bugs: slices.Clone(s.bugs), Prerequisites: s.prerequisites(), Seen: seen, Sufficient: failure == nil}
	for _, row := range rows {
		search, err := s.search(ctx, row, s.patch(s.bugs))
		if err != nil {
			return nil, err
		}
		result.Searches = append(result.Searches, search)
		if search.Verdict == model.Violated && !row.FailsByDesign() {
			result.Bugs = append(result.Bugs, s.newBug(ctx, search, nil))
		}
	}
	result.Stopped = s.stopped
	return result, nil
}

// addFixes visits the rows in a cycle. A fix can bring a new bug, so the cycle ends only after a whole turn without one.
func (s *surveyor) addFixes(ctx context.Context) error {
	rows := slices.DeleteFunc(slices.Clone(s.rows), (*Row).FailsByDesign)
	for current, settled, attempts := 0, 0, 0; settled < len(rows) && attempts < maxFixes; {
		search, err := s.search(ctx, rows[current], s.patch(s.bugs))
		if err != nil {
			return err
		}
		if search.Verdict != model.Violated || search.hasNoFix {
			current, settled = (current+1)%len(rows), settled+1
			continue
		}
		settled, attempts = 0, attempts+1
		bug, err := s.identify(ctx, search)
		if err != nil {
			return err
		}
		if search.hasNoFix = bug == nil; search.hasNoFix { // The other rows may still have bugs with a fix.
			continue
		}
		if s.Found != nil {
			s.Found(bug)
		}
		s.bugs = append(s.bugs, bug)
	}
	return nil
}

// patch returns the constants of some fixes and of their prerequisites.
func (s *surveyor) patch(bugs []*Bug) map[string]string {
	patch := map[string]string{}
	for _, bug := range bugs {
		for _, v := range diagnose.WithPrerequisites(s.Entry, applicable(s.Entry, collect.Merged(s.Job.Set, patch)), bug.changes) {
			patch[v.Name] = v.Text
		}
	}
	return s.applicablePart(patch)
}

// prerequisites returns the part of the whole patch that belongs to no fix.
func (s *surveyor) prerequisites() map[string]string {
	own := map[string]string{}
	for _, bug := range s.bugs {
		maps.Copy(own, bug.Fix)
	}
	patch := s.patch(s.bugs)
	maps.DeleteFunc(patch, func(name, value string) bool { return own[name] == value })
	return patch
}

func (s *surveyor) applicablePart(patch map[string]string) map[string]string {
	accepted := applicable(s.Entry, collect.Merged(s.Job.Set, patch))
	maps.DeleteFunc(patch, func(name, _ string) bool { return accepted[name] == "" })
	return patch
}

// patchWithout undoes one fix, even if it is a prerequisite of another one.
func (s *surveyor) patchWithout(i int) map[string]string {
	patch, earlier := s.patch(s.bugs), s.patch(s.bugs[:i])
	for _, v := range s.bugs[i].changes {
		if delete(patch, v.Name); earlier[v.Name] != "" {
			patch[v.Name] = earlier[v.Name]
		}
	}
	return s.applicablePart(patch)
}

// dropNeedlessFixes drops each fix without which the rows still pass.
func (s *surveyor) dropNeedlessFixes(ctx context.Context) error {
	for i := range s.bugs {
		needed, err := s.isNeeded(ctx, i)
		if err != nil {
			return err
		}
		if !needed {
			s.bugs = slices.Delete(s.bugs, i, i+1)
			return s.dropNeedlessFixes(ctx) // The earlier fixes may have been needed only beside that one.
		}
	}
	return nil
}

// isNeeded reports whether some row does not pass without a fix. A replay of the bug's counterexample often saves the search.
func (s *surveyor) isNeeded(ctx context.Context, i int) (bool, error) {
	bug, patch := s.bugs[i], s.patchWithout(i)
	row := bug.witness.Row
	if Transfer(s.Entry, bug.witness.Violation.Trace, collect.Merged(row.Base, patch)) != nil {
		return true, nil
	}
	if _, err := s.Entry.Vocabulary(collect.Merged(row.Base, patch)); err != nil {
		return true, nil // The model refuses the other fixes without this one.
	}
	failure, err := s.firstFailure(ctx, append([]*Row{row}, s.rows...), patch)
	if failure != nil && failure.Verdict == model.Violated {
		bug.witness = failure
	}
	if failure == nil && err == nil { // Dropping the fix also drops its prerequisites.
		failure, err = s.firstFailure(ctx, s.rows, s.patch(slices.Concat(s.bugs[:i], s.bugs[i+1:])))
	}
	return failure != nil, err
}
