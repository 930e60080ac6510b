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
func (b *breadthFirst) limitOfNarrowLevels(visits uint64) uint64 {
	s := b.s
	if len(b.sizes) < cmp.Or(s.opt.firstNarrowDepth, firstNarrowDepth) || s.counts().Breaks || s.counts().Coverage ||
		s.opt.migration != nil || !s.m.HasNext() || b.visiting != b.lastLevel() {
		return 0
	}
	states := b.distinct()
	limit := states + visits
	if s.m.Temporal != nil {
		first := cmp.Or(s.opt.firstCheck, firstCheck)
		limit = min(limit, first<<bits.Len64(states/first)-1)
	}
	return limit
}

// extendPortion completes the level that the worker has visited and adds the next level
// to its portion, if that is allowed.
func (w *worker) extendPortion() bool {
	s, b := w.s, w.b
	if w.found || b.first.Load() != nil || s.limits.CheckOnly.Load() || s.limits.Pause.Load() || s.limits.TooDeep(len(b.sizes)+1) {
		return false
	}
	const mostStates = 64
	next := store.Portion{From: w.rest.To, To: w.writer.Flush()}
	if next.To <= next.From || next.To > min(b.narrowLimit, next.From+mostStates) || s.limits.TooMany(next.To) {
		return false
	}
	w.states = w.writer.Extend(next, s.total.Created, w.buf)
	w.rest, w.generated = next, w.generated+w.Tally.Generated
	s.total.Absorb(&w.Tally)
	b.addLevel(next.To - next.From)
	b.visitingDepth++
	return true
}
