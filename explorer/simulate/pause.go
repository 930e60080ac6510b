package simulate

// This file runs the walkers, and pauses them between two walks to compile the model or to
// replace its table of values. A pause changes no walk and no count.

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"mc/model/transition"
)

func isOverflow(err error) bool { return errors.Is(err, transition.ErrMemory) }

// walkUntil takes the walks before the given one. It returns early if a walk fails or the simulation ends.
func (s *simulation) walkUntil(end uint64) error {
	for s.next < end && !s.over() && !exited(s.status) && s.failedWalks() == nil {
		if err := s.maintain(); err != nil {
			return err
		}
		s.walkUntilPause(end)
		if err := s.retakeOverflows(); err != nil {
			return err
		}
	}
	return nil
}

// maintain does the work of a pause.
func (s *simulation) maintain() error {
	s.releaseWalkers()
	switch err := s.recode(); {
	case isOverflow(err) && s.usesCopy():
		return s.replaceTable()
	case err != nil:
		return err
	}
	return s.maintainTable()
}

// walkUntilPause gives each of the next walks to a free walker. Every walk that has begun also ends.
func (s *simulation) walkUntilPause(end uint64) {
	var next atomic.Uint64
	var paused atomic.Bool
	var all sync.WaitGroup
	next.Store(s.next)
	for _, w := range s.walkers {
		all.Go(func() {
			for !paused.Load() && !s.over() && !exited(s.status) {
				walk := next.Add(1) - 1
				if walk >= end {
					return
				}
				s.attempt(w, walk)
				needsMaintenance := w.needsRecoder() || s.table.isDue() || s.hasExcessWalkers(w)
				endsStretch := s.isAhead && w.hasFound()
				if w.err != nil || needsMaintenance || endsStretch {
					paused.Store(true)
				}
			}
		})
	}
	all.Wait()
	s.next = min(end, next.Load())
	s.collectFinds()
}

// attempt takes a walk. A walk that exceeds the memory limit is not counted.
func (s *simulation) attempt(w *walker, walk uint64) {
	if s.m.LimitValues != nil {
		w.beforeWalk.set(&w.tally)
	}
	switch w.run(walk); {
	case w.err == nil:
	case s.interrupted(w.err):
		s.noteUnfinished(w)
		w.err = nil
	case s.m.LimitValues != nil && isOverflow(w.err):
		w.tally.set(&w.beforeWalk)
	}
}

// A failedWalk names its walker by an index, so that it keeps no table in memory.
type failedWalk struct {
	walker int
	walk   uint64
}

// failedWalks returns the walks that ended in an error, in ascending order.
func (s *simulation) failedWalks() (failed []failedWalk) {
	for i, w := range s.walkers {
		if w.err != nil {
			failed = append(failed, failedWalk{i, w.walk})
		}
	}
	slices.SortFunc(failed, func(a, b failedWalk) int { return cmp.Compare(a.walk, b.walk) })
	return failed
}

// retakeOverflows takes the failed walks again if the first one lacked memory that other walks had used.
// Each gets a new table. The last resort is the original table, which needs no second copy of the constants.
func (s *simulation) retakeOverflows() error {
	failed := s.failedWalks()
	if failed == nil || !s.usesCopy() || !isOverflow(s.walkers[failed[0].walker].err) {
		return nil
	}
	for _, f := range failed {
		w := s.walkers[f.walker]
		w.tally.set(&w.beforeWalk)
	}
	for _, f := range failed {
		err := s.retake(f, s.replaceTable)
		if err == nil && s.usesCopy() && isOverflow(s.walkers[f.walker].err) {
			err = s.retake(f, s.keepOriginal)
		}
		if err != nil || s.walkers[f.walker].err != nil {
			return err
		}
	}
	return nil
}

func (s *simulation) retake(f failedWalk, changeTable func() error) error {
	if s.over() {
		for _, w := range s.walkers {
			w.err = nil
		}
		return nil
	}
	if s.usesCopy() {
		if err := changeTable(); err != nil {
			return err
		}
	}
	s.attempt(s.walkers[f.walker], f.walk)
	s.collectFinds()
	return nil
}
