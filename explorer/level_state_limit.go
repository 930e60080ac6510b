package explorer

// This file ends a breadth-first search at Options.MaxStates. level_final_check.go checks the last level.
//
// The checked states must not depend on the workers. A search in FIFO order ends where a single
// worker would discover the first state beyond the limit, and checks the states before that one.
// Any other search completes the level, so that it finds the least violation, unless that level is far too large.

import (
	"math"
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/model/transition"
)

// stopsAtLimit reports whether the level after a depth is unfinished, or exceeds the state limit.
// It saves a complete level, which a resumed search can use.
func (b *breadthFirst) stopsAtLimit(depth int) (bool, error) {
	tooMany := len(b.sizes) > depth && b.s.limits.HaltIfTooMany(b.distinct())
	if tooMany && b.dir != nil {
		return true, b.save(false)
	}
	return tooMany || len(b.sizes) == depth, nil
}

// endAtStateLimit halts the search if the visit of a level has exceeded the state limit. The workers
// notice that limit late, so endAtStateLimit discards what they have found beyond it.
func (b *breadthFirst) endAtStateLimit() error {
	s, limits, first := b.s, &b.s.limits, b.first.Load()
	if why, halted := limits.Reason(); limits.MaxStates == 0 || !s.inFIFOOrder() || halted && why.Kind != limit.States || b.set.Err() != nil || limits.Aborted.Load() {
		return nil
	}
	if first != nil && !first.expanding || len(s.decisions) > 0 && b.open.Load() == 0 && !s.opt.KeepGoing {
		limits.Reset() // The checks of the level end the search, and they precede its expansions.
		limits.HaltIfTooMany(b.distinct())
		limits.CheckOnly.Store(true)
		return nil
	}
	if exceeds, err := b.set.Exceeds(limits.MaxStates); err != nil {
		return b.dir.failed("moving states to disk", err)
	} else if !exceeds {
		return nil
	}
	limits.HaltAt(limit.States)
	// If the workers have not paused, the run is not saved yet. A resumed search needs all finds.
	if !limits.CheckOnly.Swap(true) && b.dir != nil && first == nil {
		if err := b.save(true); err != nil {
			return err
		}
	}
	b.first.Store(nil) // The set takes no state after an event, so the limit came first.
	for i, find := range b.takeFinds() {
		if find.At == expand.Nowhere {
			continue
		}
		if within, err := b.precedesStateLimit(i, find); err != nil {
			return err
		} else if within {
			b.workers[0].Finds[i] = find
		}
	}
	return nil
}

// precedesStateLimit reports whether a find for property i precedes the discovery of the first state beyond the limit.
func (b *breadthFirst) precedesStateLimit(i int, find expand.Find) (bool, error) {
	s := b.s
	if e := s.decisions[i].eventOf(find); !e.expanding || s.limits.TooMany(b.distinct()) {
		return !e.expanding, nil
	}
	beyond, parent, err := b.set.State(s.limits.MaxStates)
	if err != nil || find.Rank != parent {
		return find.Rank < parent, err
	}
	// One expansion has produced both, so only a repetition shows their order.
	state, _, err := b.set.State(parent)
	if err != nil {
		return false, err
	}
	o := s.expanderOptions(b.system)
	o.Stop = &s.limits.Aborted
	var x *expand.FIFOExpander
	x = expand.NewFIFO(o, expand.Output{Decided: func(int, expand.Where) {}, Offer: func(_, successor []uint64, _ uint16) {
		if slices.Equal(successor, beyond) {
			x.Abandon()
		}
	}})
	x.Begin(s.open)
	x.Load(&state[0], parent)
	x.SetLevel(len(b.sizes))
	repeated := x.Guard(x.Expand) == transition.ErrAbandoned && !s.limits.Aborted.Load()
	return !repeated || x.Finds[i].At != expand.Nowhere, nil
}

// statesToHalt returns the number of states above which the workers give up completing the next
// level. Even a search without FIFO order must give up, because one state can have millions of successors.
func (b *breadthFirst) statesToHalt() uint64 {
	const leastExcess = 1 << 14
	switch most := b.s.limits.MaxStates; {
	case most == 0 || most > math.MaxUint64/2:
		return math.MaxUint64
	case b.s.inFIFOOrder() || len(b.sizes) == 0 || b.distinct() > most || len(b.s.decisions) == 0:
		return most
	default:
		return most + max(most, leastExcess)
	}
}

// isExcess reports whether a plan checks the level that the state limit has dropped.
func (r *sharded) isExcess(p *plan) bool { return r.resume != nil && p.Level > len(r.sizes) }
