package explorer

// This file checks the level in which a breadth-first search reaches Options.MaxStates.
//
// The counts omit that level, so a find in it is recorded as a successor of the level before.
// The checked states must not depend on the workers. A search in FIFO order checks the states
// whose rank is within the limit. Other levels have no order, so the search completes them.

import (
	"math"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
)

// hasExcessLevel reports whether the state limit has dropped a level that could decide a property.
func (c *levelCounts) hasExcessLevel() bool {
	s := c.s
	why, _ := s.limits.Reason()
	return why.Kind == limit.States && !s.limits.TooMany(c.distinct()) && len(s.decisions) > 0 && !s.settled() && !s.limits.Aborted.Load()
}

// checkExcessLevel checks the dropped level. If ended is set, the store has already completed it.
func (b *breadthFirst) checkExcessLevel(ended bool) error {
	s, depth, total := b.s, len(b.sizes), b.s.total.Clone()
	b.beginLevel()
	err := b.store.checkExcess(ended)
	b.collectCounts()
	b.setSizes(b.sizes[:depth])
	b.unchecked.Store(false) // An abort does not affect the levels that are reported.
	s.total = total
	s.decide(depth, func(i int) expand.Find { return asSuccessor(b.takeFind(i)) })
	return err
}

// asSuccessor converts a find in a level to one in a successor of the level before.
func asSuccessor(f expand.Find) expand.Find {
	if f.At == expand.AtState {
		f.At = expand.Outside
	}
	return f
}

func (f *fifoLevels) checkExcess(ended bool) error {
	if f.set.Err() != nil {
		return nil
	}
	if !ended {
		if err := f.set.EndLevel(f.s.total.Created); err != nil {
			return f.dir.failed("moving states to disk", err)
		}
	}
	return f.endAtFirstEvent(new(f.set.Range(f.distinct(), min(f.set.Len(), f.s.limits.MaxStates))))
}

func (p *packedLevels) checkExcess(ended bool) error {
	if ended {
		p.addLevel(p.levels[len(p.sizes)].Size())
	} else if err := p.addLevelOf(p.active); err != nil {
		if p.haltIfNoRoom(err) {
			return nil
		}
		return err
	}
	return p.expand() // The search has halted, so the workers only check.
}

// statesToAbandonLevel returns the number of states above which the workers give up completing
// the next level, because one state can have millions of successors.
func (p *packedLevels) statesToAbandonLevel() uint64 {
	const leastExcess = 1 << 14
	switch most := p.s.limits.MaxStates; {
	case most == 0 || most > math.MaxUint64/2:
		return math.MaxUint64
	case p.distinct() > most || len(p.s.decisions) == 0:
		return most
	default:
		return most + max(most, leastExcess)
	}
}

// haltIfTooMany halts the search within a level.
func (p *packedLevels) haltIfTooMany(states uint64) {
	if states > p.abandonAt {
		p.s.limits.HaltAt(limit.States)
	}
}

// isExcess reports whether a plan checks the level that the state limit has dropped.
func (r *sharded) isExcess(p *plan) bool { return r.resume != nil && p.Level > len(r.sizes) }
