package explorer

// This file selects the violation or error at which a search in sequential order ends.
//
// TLC checks a state when it discovers the state, but a worker checks it one level
// later, just before expanding it. Two rules restore TLC's order:
//   - The checks of a level precede all expansions of that level.
//   - If an expansion ends the search, the states discovered before that point are
//     checked first.

import (
	"cmp"
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/store"
	"mc/internal/core"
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

// record ends the search at e, unless it ends earlier.
func (q *sequential) record(e *event) {
	for {
		if first := q.first.Load(); first != nil && !e.before(*first) || q.first.CompareAndSwap(first, e) {
			return
		}
	}
}

func (q *sequential) endsBefore(e event) bool {
	first := q.first.Load()
	return first != nil && first.before(e)
}

// takeFinds removes the workers' finds and returns those that a single worker would have.
func (s *search) takeFinds() []expand.Find {
	finds := make([]expand.Find, len(s.decisions))
	for i, d := range s.decisions {
		if f := s.best(i); !s.sequential.endsBefore(d.eventOf(f)) {
			finds[i] = f
		}
	}
	return finds
}

// resolve ends the search at its first event. The partial level, which may be nil, holds
// the states discovered before that event. Only the finds up to the event remain.
// An error is returned unless every property was decided before it.
func (s *search) resolve(partial *store.RankRange) error {
	q := s.sequential
	first, finds := q.first.Load(), s.takeFinds()
	if partial != nil {
		if err := s.checkPartial(*partial, finds); err != nil {
			return err
		}
		first = cmp.Or(q.first.Load(), first)
	}
	copy(s.workers[0].c.Finds, finds)
	open := s.opt.KeepGoing || len(s.decisions) == 0
	for i, d := range s.decisions {
		open = open || d.Length == 0 && finds[i].At == expand.Nowhere
	}
	if first == nil || first.err == nil || !open {
		return nil
	}
	s.decide(len(s.sizes))
	states, err := s.pathTo(first.rank)
	if err != nil {
		return err
	}
	return s.traced(first.err, states)
}

// checkPartial checks the states of a partial level and updates finds. A partial level
// is not reported, so a find in it is recorded as a successor of its parent.
func (s *search) checkPartial(partial store.RankRange, finds []expand.Find) (err error) {
	q := s.sequential
	q.first.Store(nil)
	s.pass.checkOnly.Store(true)
	if err := s.visitLevel(partial); err != nil {
		return err
	}
	first, discovery := q.first.Load(), event{expanding: true}
	if first != nil {
		if _, discovery.rank, err = q.set.State(first.rank); err != nil {
			return err
		}
	}
	for i, f := range s.takeFinds() {
		if first != nil && !s.decisions[i].eventOf(finds[i]).before(discovery) {
			finds[i] = expand.Find{}
		}
		if finds[i].At == expand.Nowhere && f.At != expand.Nowhere {
			finds[i].At = expand.Outside
			if finds[i].State, finds[i].Rank, err = q.set.State(f.Rank); err != nil {
				return err
			}
			if finds[i].State, err = s.original(finds[i].State); err != nil {
				return err
			}
		}
	}
	return nil
}

// traced completes a core.Failure, given the states up to the one being checked or
// expanded. It returns other errors unchanged.
func (s *search) traced(err error, states [][]uint64) error {
	failure, ok := err.(*core.Failure)
	if !ok {
		return err
	}
	for _, d := range s.violated() {
		failure.Violated = append(failure.Violated, s.m.WholeName(d.Property))
	}
	if !failure.Successor.IsZero() {
		successor, err := s.original(failure.Successor.Words())
		if err != nil {
			return err
		}
		states, failure.Successor = append(states, successor), s.m.State(core.PtrOf(&successor[0]))
	}
	if len(states) > 0 {
		if path, err := s.replay(states); err == nil {
			failure.Path = path
		}
	}
	return failure
}

// violated returns the violated safety properties, ordered by trace length.
func (s *search) violated() []*decision {
	list := slices.DeleteFunc(slices.Clone(s.decisions), func(d *decision) bool { return d.Length == 0 || d.Property.Kind.IsGoal() })
	slices.SortStableFunc(list, func(a, b *decision) int {
		return cmp.Or(cmp.Compare(a.Length, b.Length), cmp.Compare(a.Property.Kind, b.Property.Kind),
			cmp.Compare(b.Find.At, a.Find.At), cmp.Compare(a.Find.Rank, b.Find.Rank))
	})
	return list
}

// stoppedAtFirst reports whether Options.StopAtFirst has ended the search.
func (s *search) stoppedAtFirst() bool {
	return s.opt.StopAtFirst && slices.ContainsFunc(s.decisions, func(d *decision) bool {
		return d.Length > 0 && !d.Property.Kind.IsGoal() || d.violatedEarly()
	})
}
