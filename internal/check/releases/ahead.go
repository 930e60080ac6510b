package releases

// This file starts the work of a survey before its turn.

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"mc/internal/base/ahead"
	"mc/internal/check/diagnose"
	"mc/internal/report"
)

// earlyWork has the tasks of a survey.
type earlyWork struct {
	searches    *ahead.Queue[checked]
	queued      map[*Row]*ahead.Task[checked]
	queuedPatch string // of every queued search

	cures  *ahead.Queue[cure]
	curing *ahead.Task[cure] // nil if every bug has its cure
}

type checked struct {
	out *report.Outcome
	err error
}

// A cure says what the fix of a bug achieves on the trace of the unpatched release.
type cure struct {
	bug       *Bug
	diagnosis *diagnose.Diagnosis // nil if the fix does not stop that trace
	err       error
}

func newEarlyWork(ctx context.Context) earlyWork {
	return earlyWork{searches: ahead.NewQueue[checked](ctx), queued: map[*Row]*ahead.Task[checked]{}, cures: ahead.NewQueue[cure](ctx)}
}

func (w *earlyWork) close() {
	w.searches.Close()
	w.cures.Close()
}

// lookAhead queues the search of a row, and those that are likely to follow with the same patch.
// A violation changes the patch, so the list ends with the first row that has not passed with an earlier one.
func (s *surveyor) lookAhead(first *Row, patch map[string]string) {
	key := fmt.Sprint(patch)
	if key != s.queuedPatch {
		s.searches.Close()
		clear(s.queued)
		s.queuedPatch = key
	}
	i := slices.Index(s.rows, first)
	for _, row := range slices.Concat(s.rows[i:], s.rows[:i]) {
		if row != first && (row.FailsByDesign() || row.searches[key] != nil) {
			continue
		}
		if s.queued[row] == nil {
			s.queued[row] = s.searches.Add(0, func(ctx context.Context) (c checked) {
				c.out, c.err = s.check(ctx, &Search{Row: row, Patch: patch})
				return c
			})
		}
		if !row.hasPassed {
			return
		}
	}
}

// beginCure queues the diagnosis of a bug's trace with one fix. The next searches do not depend on it.
func (s *surveyor) beginCure(bug *Bug, fix diagnose.Fix) {
	c := s.counterexample(bug.Violation.Trace)
	s.curing = s.cures.Add(0, func(ctx context.Context) cure {
		d, err := diagnose.Diagnose(ctx, c, slices.Values([]diagnose.Fix{fix}))
		return cure{bug, d, err}
	})
}

// finishCure stores the result of beginCure, if there is one. The bug keeps only its name from the diagnosis of its search.
func (s *surveyor) finishCure() error {
	if s.curing == nil {
		return nil
	}
	result := s.curing.Result()
	s.curing = nil
	p := &result.bug.Violation
	named, known := p.Diagnosis, p.Known
	result.diagnosis.Store(p, s.Entry, s.Known)
	p.Diagnosis, p.Known = cmp.Or(p.Diagnosis, new(report.Diagnosis)), known
	p.Diagnosis.Kind, p.Diagnosis.Ticket = named.Kind, named.Ticket
	return result.err
}
