package explorer

// This file connects a search to package limit, and divides its memory.

import (
	"cmp"
	"context"
	"errors"
	"time"

	"mc/explorer/internal/limit"
	"mc/explorer/internal/mem"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

func reasonOf(why limit.Reason) Reason { return Reason{ReasonKind(why.Kind), why.Limit} }

// watch applies the timeout and the interrupt, and reports progress, until stop is called.
// The function measure adds the engine's own figures to a report.
func (s *search) watch(ctx context.Context, measure func(*Progress)) (stop func()) {
	last, before := time.Now(), uint64(0)
	return s.limits.Watch(ctx, limit.Watching{Spent: s.m.LoadTime, Grace: s.gracePeriod, Tick: func(now time.Time) {
		p := s.progress.snapshot(before, now.Sub(last))
		before, last = p.States, now
		if s.opt.Progress != nil {
			p.Elapsed, p.Slow = time.Since(s.started), s.isSlow(p)
			measure(&p)
			s.opt.Progress(p)
			s.progress.reported.Store(&p)
		}
	}})
}

// gracePeriod returns how long a halted search waits for the model. An interpreted model
// can take arbitrarily long for one state, and a task for its states.
func (s *search) gracePeriod() time.Duration {
	switch {
	case s.m.SetInterrupt == nil && !s.onDisk.Load():
		return -1
	case s.limits.PausesFirst:
		return 5 * time.Second // An abort would prevent the last checkpoint, or lose a task.
	}
	return min(500*time.Millisecond, max(50*time.Millisecond, cmp.Or(s.limits.Timeout, time.Hour)/10))
}

// noteHalt adds the reason of a halt to the result, and returns it.
func (s *search) noteHalt() (why limit.Reason, halted bool) {
	if why, halted = s.limits.Reason(); halted {
		s.cut.Reasons = append(s.cut.Reasons, reasonOf(why))
	}
	return why, halted
}

// stateMemory returns the share of the memory limit that the visited states may use.
func (s *search) stateMemory() uint64 {
	if len(s.temporal()) > 0 {
		return (s.limits.Memory + 1) / 2 // The rest is for the state graph.
	}
	return s.limits.Memory
}

// memoryBeside returns the memory limit that remains beside the given bytes. Zero means no limit.
func memoryBeside(memory, bytes uint64) uint64 {
	if memory == 0 {
		return 0
	}
	return max(1, memory-min(memory, bytes))
}

// haltIfNoRoom halts the search and reports true if err says that a store has no memory
// for more states. The store has the given size.
func (s *search) haltIfNoRoom(err error, bytes uint64) bool {
	switch {
	case errors.Is(err, store.ErrFull):
		s.limits.HaltAt(limit.Memory)
	case refused(err):
		s.limits.Halt(limit.Reason{Kind: limit.SystemMemory, Limit: bytes})
		s.limits.CheckOnly.Store(true)
	default:
		return false
	}
	return true
}

// abortIfFull ends the search at once if an evaluation exceeded the memory limit.
func (s *search) abortIfFull(err error) {
	if errors.Is(err, transition.ErrMemory) {
		s.haltForValues(err)
		s.limits.Abort()
	}
}

// haltForValues halts the search at the limit that caused err, which wraps transition.ErrMemory.
func (s *search) haltForValues(err error) {
	if table, ok := errors.AsType[*transition.TableFull](err); ok {
		s.limits.Halt(limit.Reason{Kind: limit.ValueTable, Limit: table.Bytes})
	} else {
		s.limits.HaltAt(limit.Memory)
	}
}

// mostValueBytes returns the size of the values at which a search with files stops using their table.
func mostValueBytes() uint64 { return transition.ValueTableBytes / 15 * 8 }

// refused reports whether the operating system refused an allocation.
func refused(err error) bool {
	var none *mem.Refused
	return errors.As(err, &none)
}

// limitValues limits the memory of an interpreted model, given the bytes of the store.
// The slack lets the store reach its own limit first, which ends a search more gently.
func (s *search) limitValues(store uint64) {
	const leastSlack = 8 << 20
	if memory := s.limits.Memory; s.m.LimitValues != nil && memory > 0 {
		s.m.LimitValues(int64(memory - min(memory, store) + max(leastSlack, memory/20) + s.valueReserve))
	}
}

// unlimitValues lets an interpreted model allocate freely. A counterexample needs some
// memory after the search has used all of it.
func (s *search) unlimitValues() {
	if s.m.LimitValues != nil {
		s.m.LimitValues(0)
	}
}

// valueBytes returns the memory of the values that the states refer to.
func (s *search) valueBytes() uint64 {
	if s.m.SideData == nil {
		return 0
	}
	return uint64(s.m.SideData.Bytes())
}

// withoutValues subtracts valueBytes from the memory of an engine.
func (s *search) withoutValues(bytes uint64) uint64 { return bytes - min(bytes, s.valueBytes()) }

// cacheShare is the ratio of the memory limit to the size of the evaluators' caches.
// With garbage, the caches stay within the tenth that a process may use beyond its limit.
const cacheShare = 20

func (s *search) limitCaches() {
	if s.m.LimitCaches != nil {
		s.m.LimitCaches(int64(s.limits.Memory / cacheShare))
	}
}
