package simulate

// This file supports models with effects; see transition.Effects. One walker takes all walks of
// such a model. It records each walk, because it cannot take one again.

import (
	"time"

	"mc/model/transition"
)

// As in TLC, System.Periodic is called once a minute.
const period = time.Minute

// begin prepares the one worker of a model with effects.
func (s *simulation) begin() {
	if s.m.Effects != nil {
		s.live = s.m.ForWorker()
		s.status, s.due = s.live.Begin(), time.Now().Add(period)
	}
}

// exited reports whether the model has asked the simulation to end.
func exited(status *transition.Status) bool { return status != nil && status.Exit }

// callPeriodic calls System.Periodic if it is due.
func (s *simulation) callPeriodic() error {
	if s.live == nil || s.live.Periodic == nil || time.Now().Before(s.due) {
		return nil
	}
	s.due = time.Now().Add(period)
	return s.live.Periodic()
}

// focus tells the model that it evaluates the state that the given number of steps lead to.
// That is a state of the walk, or a successor of its last state by the given rule.
func (w *walker) focus(steps int, rule uint16) {
	st := w.status
	if st == nil {
		return
	}
	switch st.Level, st.Action = steps+1, int(rule); {
	case steps == 0:
		st.Action = -1
	case steps <= len(w.behavior.Steps):
		st.Action = int(w.behavior.Steps[steps-1].Action.Rule)
	}
	st.Traces, st.Nonce = w.tally.walks, nonceAt(w.walk, steps)
}

// nonceAt returns the nonce of the state that a walk reaches after the given number of steps.
func nonceAt(walk uint64, steps int) uint64 { return walk<<32 + uint64(steps) + 1 }

// nonce returns the nonce of the state in focus.
func (w *walker) nonce() uint64 {
	if w.status == nil {
		return 0
	}
	return w.status.Nonce
}

// confirm lets later evaluations repeat a walk, which decided a property with the nonce last.
func (s *simulation) confirm(path *transition.Path, property string, walk, last uint64) {
	effects := s.m.Effects
	if effects.Confirm(path, property); s.m.Source == nil || !s.m.Source.Draws {
		return
	}
	state := path.Start
	for i, step := range path.Steps {
		effects.NoteStep(state, step, nonceAt(walk, i))
		state = step.After
	}
	effects.NoteVerdict(property, state, last)
}

// recorded returns a state in the encoding of walker.behavior.
func (w *walker) recorded(state transition.Ptr) transition.State {
	if w.decode == nil {
		return w.m.State(state)
	}
	original := w.live.New()
	w.decode(state, original)
	return w.live.State(original)
}

// predecessors returns the states before the one in focus.
func (w *walker) predecessors() []transition.State {
	states := []transition.State{w.behavior.Start}
	for _, step := range w.behavior.Steps {
		states = append(states, step.After)
	}
	return states[:w.status.Level-1]
}

// within reports whether the constraints allow a step from the current state of g.
func (w *walker) within(g *transition.Stepper, rule uint16, after transition.Ptr) bool {
	if w.status == nil {
		return g.Within(after) && g.Allows(after)
	}
	w.status.Generated++
	w.focus(w.at, rule)
	within := g.Within(after)
	w.focus(w.at-1, 0)
	return within && g.Allows(after)
}
