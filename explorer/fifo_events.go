package explorer

// This file selects the violation or error at which a search in FIFO order ends.
//
// TLC checks a state when it discovers the state, but a worker checks it one level
// later, just before expanding it. Two rules restore TLC's order:
//   - The checks of a level precede all expansions of that level.
//   - If an expansion ends the search, the states discovered before that point are
//     checked first.

import (
	"cmp"
	"sync/atomic"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/store"
	"mc/model"
)

// event is the check or the expansion of a state of the current level.
type event struct {
	expanding bool
	rank      uint64 // store.Root for Init
	err       error  // nil unless the model failed
}

func (e event) before(other event) bool {
	if e.expanding != other.expanding {
		return other.expanding
	}
	return e.rank < other.rank
}

// eventOf returns the event that produced a find for d.
func (d *decision) eventOf(f expand.Find) event {
	return event{expanding: f.At != expand.AtState || d.Property.Kind.Subject() == model.OfSuccessors, rank: f.Rank}
}

// firstEvent holds the earliest event that ends a search. Workers update it concurrently.
type firstEvent struct{ atomic.Pointer[event] }

// offer ends the search at e, unless it ends earlier.
func (f *firstEvent) offer(e *event) {
	for {
		if first := f.Load(); first != nil && !e.before(*first) || f.CompareAndSwap(first, e) {
			return
		}
	}
}

// precedes reports whether the search ends before e.
func (f *firstEvent) precedes(e event) bool {
	first := f.Load()
	return first != nil && first.before(e)
}

// takeFinds removes the workers' finds and returns those that a single worker would have.
func (f *fifoLevels) takeFinds() []expand.Find {
	finds := make([]expand.Find, len(f.s.decisions))
	for i, d := range f.s.decisions {
		if find := f.takeFind(i); !f.first.precedes(d.eventOf(find)) {
			finds[i] = find
		}
	}
	return finds
}

// endAtFirstEvent ends the search at its first event. The partial level, which may be nil,
// holds the states discovered before that event. Only the finds up to the event remain.
// An error is returned unless every property was decided before it.
func (f *fifoLevels) endAtFirstEvent(partial *store.RankRange) error {
	s := f.s
	first, finds := f.first.Load(), f.takeFinds()
	if partial != nil {
		if err := f.checkPartial(*partial, finds); err != nil {
			return err
		}
		first = cmp.Or(f.first.Load(), first)
	}
	copy(f.checkers[0].Finds, finds)
	open := s.opt.KeepGoing || len(s.decisions) == 0
	for i, d := range s.decisions {
		open = open || d.Length == 0 && finds[i].At == expand.Nowhere
	}
	if first == nil || first.err == nil || !open {
		return nil
	}
	s.decide(len(f.sizes), f.takeFind)
	return f.traceFailure(first.err, first.rank)
}

// checkPartial checks the states of a partial level and updates finds. A partial level
// is not reported, so a find in it is recorded as a successor of its parent.
func (f *fifoLevels) checkPartial(partial store.RankRange, finds []expand.Find) (err error) {
	f.first.Store(nil)
	f.s.limits.CheckOnly.Store(true)
	if err := f.visit(partial); err != nil {
		return err
	}
	first, discovery := f.first.Load(), event{expanding: true}
	if first != nil {
		if _, discovery.rank, err = f.set.State(first.rank); err != nil {
			return err
		}
	}
	for i, find := range f.takeFinds() {
		if first != nil && !f.s.decisions[i].eventOf(finds[i]).before(discovery) {
			finds[i] = expand.Find{}
		}
		if finds[i].At == expand.Nowhere && find.At != expand.Nowhere {
			finds[i].At = expand.Outside
			if finds[i].State, finds[i].Rank, err = f.set.State(find.Rank); err != nil {
				return err
			}
			if finds[i].State, err = f.original(finds[i].State); err != nil {
				return err
			}
		}
	}
	return nil
}
