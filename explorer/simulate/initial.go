package simulate

// This file checks the initial states, and chooses the one in which a walk starts.

import (
	"errors"
	"fmt"
	"slices"

	"mc/model/transition"
)

// starts holds the initial states that satisfy the constraint.
type starts struct {
	states []transition.State

	// For a TLA+ model, the first choice of a walk is among all initial states. The walks of
	// a seed that start within the constraint therefore do not depend on the constraint.
	positions []uint64 // of each state among the candidates
	total     uint64   // the number of candidates
}

// with returns the same initial states in another encoding or table.
func (s *starts) with(states []transition.State) *starts {
	return &starts{states, s.positions, s.total}
}

// choose returns each state with the same probability.
func (s *starts) choose(below func(uint64) uint64) transition.State {
	if i, within := slices.BinarySearch(s.positions, below(s.total)); within {
		return s.states[i]
	}
	return s.states[below(uint64(len(s.states)))]
}

// checkInitialStates fills s.starts. It checks every initial state before the first walk, as
// TLC does. It skips those of a Go model that the constraint excludes.
func (s *simulation) checkInitialStates(memory uint64) error {
	w, list := s.walkers[0], s.starts
	initial := w.m.NewStepper(transition.Exact)
	err := initial.Initial(func(st *transition.Step) {
		if s.status != nil {
			s.status.Generated++
			s.status.Level = 1
			defer func() { s.status.Level = 0 }()
		}
		within := st.Within()
		if !within && s.m.Source == nil {
			return
		}
		state := s.m.State(st.State)
		if within {
			list.states, list.positions = append(list.states, state), append(list.positions, list.total)
		}
		list.total++
		if !w.checkInitial(s.next, state, within) {
			initial.Abandon()
		}
		// The list and its garbage take about 100 bytes for each state.
		if size := uint64(len(list.states)) * uint64(8*s.m.Words()+100); memory > 0 && size > 0 {
			if size > memory {
				transition.Fail(fmt.Errorf("%s has too many initial states: %w", s.m.Name, transition.ErrMemory))
			}
			s.memory = int64(max(1, memory-size))
			s.m.LimitValues(s.memory)
		}
	})
	s.collectFinds()
	s.closeDecided()
	switch {
	case s.interrupted(err) || s.interrupted(w.err):
		w.err = nil
	case w.err != nil:
		return s.explain(w)
	case err == transition.ErrAbandoned:
	case err != nil:
		return fmt.Errorf("simulate: %w", err)
	case list.total == 0 && s.m.Source != nil:
		return fmt.Errorf("simulate: %s has %w", s.m.Name, ErrNoInitialState)
	case len(list.states) == 0 && !s.violated():
		return fmt.Errorf("simulate: %s has %w within its constraint", s.m.Name, ErrNoInitialState)
	}
	return nil
}

// checkInitial checks an initial state as step 0 of the given walk. It reports false if a
// violation or an error ends the simulation.
func (w *walker) checkInitial(walk uint64, state transition.State, within bool) bool {
	w.walk, w.behavior = walk, transition.Path{Start: state}
	return w.guard(func() { w.checkState(state.Ptr(), within) })
}

// ErrNoInitialState is the cause of the error for a model in which no walk can start.
var ErrNoInitialState = errors.New("no initial state")
