package eval

// This file evaluates an action as if one false guard were true.

// waiver selects one evaluation of a false guard.
type waiver struct {
	action    int      // or -1 for any action
	remaining int      // the false guards that precede the selected one
	guard     *Attempt // set once the evaluation has reached it
}

// WithoutGuard evaluates the next-state relation in s up to the nth false guard of an action, counting from 0.
// It continues as if that guard were true, and yields the successors that this adds. An action of -1 selects all.
// The result describes the guard, or is nil if there are no more. An evaluation error only ends the successors.
func (m *Machine) WithoutGuard(s State, action, n int, yield func(State) bool) *Attempt {
	defer m.mute()()
	w := &waiver{action: action, remaining: n}
	o := observer{explain: true, visit: func(Attempt) {}, waiver: w, entered: make([]bool, len(m.program.actions)), unentered: map[int]Attempt{}}
	_ = m.observe(s, o, func(_ int, next State) bool { return w.guard == nil || yield(next) })
	m.observer = observer{}
	return w.guard
}

// waives reports whether the false guard n is the selected one, and records it if so.
func (m *Machine) waives(n *node) bool {
	w, current := m.observer.waiver, m.observer.current
	if w.guard != nil || current == nil || w.action >= 0 && w.action != current.Action {
		return false
	}
	if w.remaining--; w.remaining >= 0 {
		return false
	}
	w.guard = &Attempt{Step: current.Step}
	m.recordFalse(w.guard, n)
	return true
}
