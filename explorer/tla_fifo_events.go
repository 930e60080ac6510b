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
func (b *breadthFirst) takeFinds() []expand.Find {
	finds := make([]expand.Find, len(b.s.decisions))
	for i, d := range b.s.decisions {
		if find := b.takeFind(i); !b.first.precedes(d.eventOf(find)) {
			finds[i] = find
		}
	}
	return finds
}

// endAtFirstEvent ends the search at its first event. The partial level, which may be nil,
// holds the states discovered before that event. Only the finds up to the event remain.
// An error is returned unless every property was decided before it.
func (b *breadthFirst) endAtFirstEvent(partial *store.RankRange) error {
	s := b.s
	first, finds := b.first.Load(), b.takeFinds()
	if partial != nil {
		if err := b.checkPartial(*partial, finds); err != nil {
			return err
		}
		first = cmp.Or(b.first.Load(), first)
	}
	copy(b.workers[0].Finds, finds)
	open := s.opt.KeepGoing || len(s.decisions) == 0
	for i, d := range s.decisions {
		open = open || d.Length == 0 && finds[i].At == expand.Nowhere
	}
	if first == nil || first.err == nil || !open {
		return nil
	}
	s.decide(len(b.sizes), b.takeFind)
	return b.traceFailure(first.err, first.rank)
}

// checkPartial checks the states of a partial level and updates finds. A partial level
// is not reported, so a find in it is recorded as a successor of its parent.
func (b *breadthFirst) checkPartial(partial store.RankRange, finds []expand.Find) (err error) {
	b.first.Store(nil)
	b.s.limits.CheckOnly.Store(true)
	if err := b.checkAndExpand(partial); err != nil {
		return err
	}
	first, discovery := b.first.Load(), event{expanding: true}
	if first != nil {
		if _, discovery.rank, err = b.set.State(first.rank); err != nil {
			return err
		}
	}
	for i, find := range b.takeFinds() {
		if first != nil && !b.s.decisions[i].eventOf(finds[i]).before(discovery) {
			finds[i] = expand.Find{}
		}
		if finds[i].At == expand.Nowhere && find.At != expand.Nowhere {
			finds[i].At = expand.Outside
			if finds[i].State, finds[i].Rank, err = b.set.State(find.Rank); err != nil {
				return err
			}
			if finds[i].State, err = b.original(finds[i].State); err != nil {
				return err
			}
		}
	}
	return nil
}
