package releases

// This file names the bug behind a counterexample, and reproduces it on the unpatched release.

import (
	"cmp"
	"context"
	"slices"

	"mc/internal/base/ahead"
	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/report"
	"mc/traces"
)

// Bug is a counterexample with its fix.
type Bug struct {
	Search *Search           // found the counterexample, with the fixes of earlier bugs
	Fix    map[string]string // without its prerequisites; nil if no fix is known

	// Violation has the diagnosis. If Reproduced is set, its trace is one of the unpatched release.
	Violation  report.Property
	Reproduced bool

	changes []diagnose.Value // Fix with the prerequisites that Search lacked
	witness *Search          // the latest search that failed without the fix
}

// maxEdits limits the steps by which the counterexample of the unpatched release may differ from that of a search.
const maxEdits = 3

// newBug returns the bug of a failed search. changes is its fix with the prerequisites, or nil.
func (s *surveyor) newBug(ctx context.Context, search *Search, changes []diagnose.Value) *Bug {
	bug := &Bug{Search: search, Violation: search.Violation, changes: changes, witness: search}
	base := search.Row.Base
	fixed := collect.Merged(base, s.patch([]*Bug{bug}))
	survivesFix := func(f *traces.File) bool { return Transfer(s.Entry, f, fixed) != nil }
	for edits := range maxEdits + 1 {
		f := adapt(s.Entry, search.Violation.Trace, base, edits)
		if f == nil || edits > 0 && survivesFix(f) { // The edits may lead to another bug.
			continue
		}
		ordered, _, err := s.Entry.Minimize(f, traces.MinimizeOptions{States: 1, Context: ctx})
		if err == nil && (!survivesFix(ordered) || survivesFix(f)) { // Fewer steps may also lead to another bug.
			f = ordered
		}
		bug.Violation.Trace, bug.Violation.Witness, bug.Reproduced = f, f.Property.Witness, true
		break
	}
	return bug
}

// retryStates is the budget of a second diagnosis. The oldest releases have more runs with the same faults.
const retryStates = 1_200_000

// ownChanges returns the constants of a fix without its prerequisites.
func ownChanges(d *diagnose.Diagnosis) map[string]string {
	own := map[string]string{}
	for _, v := range d.Changes() {
		if !slices.Contains(d.Prerequisites, v) {
			own[v.Name] = v.Text
		}
	}
	return own
}

// firstFix returns the first candidate that fixes a counterexample, because a sufficient fix would hide the bugs
// of its prerequisites. If that fix changes several constants, it may hide a bug too, so a smaller confirmed one replaces it.
func firstFix(ctx context.Context, c diagnose.Counterexample, candidates []diagnose.Fix) (*diagnose.Diagnosis, error) {
	inOrder := slices.Clone(candidates)
	for i := range inOrder {
		inOrder[i].Preferred = true
	}
	first, err := diagnose.Diagnose(ctx, c, slices.Values(inOrder))
	if first == nil || len(ownChanges(first)) <= 1 {
		return first, err
	}
	best, err := diagnose.Diagnose(ctx, c, slices.Values(candidates))
	if best != nil && best.IsConfirmed() && len(best.Changes()) < len(first.Changes()) {
		return best, err
	}
	return first, err
}

type foundFix struct {
	*diagnose.Diagnosis
	isLimited bool // a limit has stopped the diagnosis
	err       error
}

// findFix diagnoses a counterexample. If the usual budget leaves doubt, it tries a larger one.
func (s *surveyor) findFix(ctx context.Context, c diagnose.Counterexample) foundFix {
	isLimited := false
	c.Warn = func(string) { isLimited = true }
	candidates := slices.DeleteFunc(diagnose.Candidates(c, s.Known), func(f diagnose.Fix) bool { return f.Kind == diagnose.Setting })
	d, err := firstFix(ctx, c, candidates)
	limitHidFix, isTentative := d == nil && isLimited, d != nil && d.IsTentative()
	if limitHidFix || isTentative {
		tentative := d
		isLimited = false
		d, err = firstFix(ctx, c.Within(retryStates), candidates)
		d = cmp.Or(d, tentative)
	}
	return foundFix{d, isLimited, err}
}

// counterexample returns a trace for the diagnosis, which cannot repeat a survey with a fix.
func (s *surveyor) counterexample(f *traces.File) diagnose.Counterexample {
	return diagnose.Counterexample{Entry: s.Entry, Trace: f, Ask: diagnose.OpenEnded}
}

// identify returns the bug of a failed search, or nil if no change of the protocol stops its counterexample.
func (s *surveyor) identify(ctx context.Context, search *Search) (*Bug, error) {
	s.searches.Close() // The fix will change the patch.
	clear(s.queued)
	c := s.counterexample(search.Violation.Trace)
	found := ahead.Do(ctx, func(ctx context.Context) foundFix { return s.findFix(ctx, c) })
	d, err := found.Diagnosis, cmp.Or(s.finishCure(), found.err)
	if d == nil || d.Changes() == nil {
		if !s.hasEnded(ctx) && found.isLimited {
			s.stop("the limit on the search for a fix")
		}
		return nil, err
	}
	bug := s.newBug(ctx, search, d.Changes())
	bug.Fix = ownChanges(d)
	d.Store(&bug.Violation, s.Entry, s.Known)
	isSameAction := func(a, b traces.Event) bool { return a.Action == b.Action }
	isSameTrace := len(search.Patch) == 0 && slices.EqualFunc(bug.Violation.Trace.Steps, c.Trace.Steps, isSameAction)
	if bug.Reproduced && !isSameTrace { // The result must say what this fix alone achieves on the trace that it shows.
		alone := d.Fix
		if alone.Preferred = true; len(search.Patch) > 0 {
			alone.Rules = diagnose.Rules{Set: bug.changes}
		}
		alone.Specs = append(slices.Clip(alone.Specs), c.Trace.Spec.Name) // The fix keeps its name if the release's other bugs remain.
		s.beginCure(bug, alone)
		if _, hasDeadline := ctx.Deadline(); hasDeadline { // The later searches must not use up its time.
			err = cmp.Or(err, s.finishCure())
		}
	}
	return bug, err
}
