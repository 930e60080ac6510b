package explorer

// This file checks the states that a breadth-first search has stored when it reaches a limit on
// states, time or memory. A worker normally checks a state one level after its discovery.
//
// Invariants:
//   - The counts omit these states, so a find among them is recorded as a successor of the level before.
//   - A checkpoint of an unfinished search omits these finds, and a resumed search makes them again.

import (
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
)

// needsFinalCheck reports whether a limit has ended the search while a stored state could decide a property.
func (c *levelCounts) needsFinalCheck() bool {
	s := c.s
	if len(s.decisions) == 0 || s.settled() {
		return false
	}
	switch why, halted := s.limits.Reason(); why.Kind {
	case limit.States:
		return halted && !s.limits.TooMany(c.distinct())
	case limit.Time, limit.Memory, limit.SystemMemory, limit.ValueTable:
		return halted
	}
	return false
}

// beginFinalCheck gives the check some time and memory, until end is called.
func (b *breadthFirst) beginFinalCheck() (end func()) {
	s := b.s
	s.valueReserve = finalCheckValueBytes
	b.limitValues()
	endGrace := s.limits.FinalCheck(s.finalCheckTime())
	return func() {
		if aborted := endGrace(); aborted {
			s.noteUnchecked()
		}
	}
}

// finalCheckTime returns how long the check may run after a timeout. It gets the rest of the grace period,
// unless a liveness check needs that. It always gets a short time, because one expansion can use the whole period.
func (s *search) finalCheckTime() time.Duration {
	const short = 500 * time.Millisecond
	switch grace := s.gracePeriod(); {
	case grace < 0:
		return short
	case grace <= short || len(s.temporal()) > 0:
		return min(grace, short)
	default:
		return max(grace-s.limits.Overtime(), short)
	}
}

// noteUnchecked adds the limit that has left states unchecked to the result. A limit on states or
// depth alone would say that every state up to it was checked.
func (s *search) noteUnchecked() {
	why, _ := s.limits.Reason()
	isExact := why.Kind == limit.States || why.Kind == limit.Depth
	if isExact {
		s.cut.add(reasonOf(s.limits.AbortCause()))
	}
}

// finalCheckValueBytes is the memory for the values that properties compute after the search has used all of its own.
const finalCheckValueBytes = 4 << 20

// checkStoredStates checks the part of the last level that an abort has skipped, and then the unfinished level.
func (b *breadthFirst) checkStoredStates() error {
	if err := b.set.RankPending(); b.s.haltIfNoRoom(err, b.set.Bytes()) {
		b.s.noteUnchecked()
	} else if err != nil {
		return b.dir.failed("moving states to disk", err)
	}
	defer b.beginFinalCheck()()
	depth, last := len(b.sizes), b.lastLevel()
	if skipped := b.firstAborted.Load(); skipped != nil {
		if err := b.checkSuccessors(depth-1, max(last.From, skipped.rank), last.To); err != nil {
			return err
		}
	}
	return b.checkSuccessors(depth, last.To, min(b.set.Len(), b.statesToHalt()))
}

// checkSuccessors checks a range of ranks in the level after a depth, and leaves the counts as they are.
func (b *breadthFirst) checkSuccessors(depth int, from, to uint64) error {
	s := b.s
	if from >= to || s.settled() {
		return nil
	}
	total, unchecked := s.total.Clone(), b.unchecked.Load()
	b.beginLevel()
	err := b.checkUnreported(b.set.Range(from, to))
	b.collectCounts()
	b.unchecked.Store(unchecked)
	s.total = total
	s.decide(depth, b.takeFind)
	return err
}

// asSuccessor converts a find in a level to one in a successor of the level before.
func asSuccessor(f expand.Find) expand.Find {
	if f.At == expand.AtState {
		f.At = expand.Outside
	}
	return f
}
