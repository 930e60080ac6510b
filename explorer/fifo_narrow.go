package explorer

// This file speeds up deep searches with few states per level. The work between two
// levels can cost more than their states, so one portion extends over many such levels.
//
// Invariants:
//   - A portion passes a level only if breadthFirst.visitLevel would do nothing but count it.
//   - The last level that the portion visits is completed like any other.

import (
	"cmp"
	"math/bits"

	"mc/explorer/internal/store"
)

// firstNarrowDepth is the depth from which portions extend over levels.
const firstNarrowDepth = 256

// limitOfNarrowLevels returns the number of states up to which a portion may extend over
// levels, given how many states it may visit.
func (f *fifoLevels) limitOfNarrowLevels(visits uint64) uint64 {
	s := f.s
	if len(f.sizes) < cmp.Or(s.opt.firstNarrowDepth, firstNarrowDepth) || s.counts().Breaks || s.counts().Coverage ||
		s.opt.migration != nil || !s.m.HasNext() || f.visiting != f.lastLevel() {
		return 0
	}
	states := f.distinct()
	limit := states + visits
	if s.m.Temporal != nil {
		first := cmp.Or(s.opt.firstCheck, firstCheck)
		limit = min(limit, first<<bits.Len64(states/first)-1)
	}
	return limit
}

// extendPortion completes the level that the worker has visited and adds the next level
// to its portion, if that is allowed.
func (w *fifoWorker) extendPortion() bool {
	s, f := w.s, w.levels
	if w.found || f.first.Load() != nil || s.limits.CheckOnly.Load() || s.limits.Pause.Load() || s.limits.TooDeep(len(f.sizes)+1) {
		return false
	}
	const mostStates = 64
	next := store.Portion{From: w.rest.To, To: w.writer.Flush()}
	if next.To <= next.From || next.To > min(f.narrowLimit, next.From+mostStates) || s.limits.TooMany(next.To) {
		return false
	}
	w.states = w.writer.Extend(next, s.total.Created, w.buf)
	w.rest, w.generated = next, w.generated+w.x.Tally.Generated
	s.total.Absorb(&w.x.Tally)
	f.addLevel(next.To - next.From)
	return true
}
