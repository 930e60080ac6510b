package compiler

// This file generates the successors of one action. A simulation tries one action after another
// in the same state, and most are disabled. The alternatives of all actions therefore share
// their filters, and a Machine remembers what those have refuted in the latest state.

import "slices"

// actionFilters holds the alternatives of all actions.
type actionFilters struct {
	filters  []*filter
	byAction [][]filterPart // nil if the actions exceed the limits of package eval
}

// A filterPart is a set of alternatives of the filter with an index.
type filterPart struct {
	filter       int
	alternatives uint64
}

// compileActions compiles the next-state relation once for each action.
func (p *Program) compileActions(count int) *actionFilters {
	f := &actionFilters{byAction: make([][]filterPart, count)}
	if !p.extend(func() {
		var all []alternative
		for action := range count {
			for _, a := range p.alternatives(nil, nil, p.action(p.terms.NextOf(action), nil, place{}, newContinuation(p.emit))) {
				parts := f.byAction[action]
				if len(parts) == 0 || len(all)%64 == 0 {
					parts = append(parts, filterPart{filter: len(all) / 64})
				}
				parts[len(parts)-1].alternatives |= 1 << (len(all) % 64)
				f.byAction[action], all = parts, append(all, a)
			}
		}
		done := map[operation]operation{}
		for some := range slices.Chunk(all, 64) {
			f.filters = append(f.filters, p.newFilter(some, func(op operation) operation { return p.addFilters(op, done) }))
		}
	}) {
		return new(actionFilters)
	}
	return f
}

// singleAction is the operation that runs the alternatives of one action. It belongs to one Machine.
type singleAction struct {
	*actionFilters
	parts   []filterPart // of the action
	state   []uint64     // the latest one
	results []candidates // by filter, for that state
}

// candidates is the result of filter.candidates.
type candidates struct {
	known             bool
	pending, doubtful uint64
}

// focus returns the singleAction of m for a state. It is nil if the actions are not compiled.
func (m *Machine) focus(state []uint64) *singleAction {
	s := m.single
	if s == nil {
		f := m.program.byAction()
		s = &singleAction{actionFilters: f, state: make([]uint64, len(m.next)), results: make([]candidates, len(f.filters))}
		m.single = s
		m.addTables()
	}
	if s.byAction == nil {
		return nil
	}
	if !slices.Equal(s.state, state[:len(s.state)]) {
		copy(s.state, state)
		clear(s.results)
	}
	return s
}

// Refute marks some actions that have neither a successor nor an error in a state, and unmarks the others.
func (m *Machine) Refute(state []uint64, refuted []bool) {
	s := m.focus(state)
	m.begin()
	m.require(s != nil)
	m.loadUnchanged(state)
	for i := 0; !m.failed() && i < len(s.filters); i++ {
		s.candidates(m, i)
	}
	if m.failed() {
		clear(refuted)
		return
	}
	for action, parts := range s.byAction {
		var pending uint64
		for _, part := range parts {
			pending |= s.results[part.filter].pending & part.alternatives
		}
		refuted[action] = pending == 0
	}
}

// NextOf is Next for the action with the given index in eval.Program.Actions.
func (m *Machine) NextOf(action int, state []uint64, out *Successors) bool {
	s := m.focus(state)
	if s == nil {
		return false
	}
	s.parts = s.byAction[action]
	m.begin()
	return m.expand(s, state, out)
}

// candidates returns the result of a filter for the latest state.
func (s *singleAction) candidates(m *Machine, filter int) *candidates {
	r := &s.results[filter]
	if !r.known {
		r.pending, r.doubtful = s.filters[filter].candidates(m)
		r.known = !m.failed()
	}
	return r
}

func (s *singleAction) run(m *Machine) bool {
	for _, part := range s.parts {
		r := s.candidates(m, part.filter)
		if pending := r.pending & part.alternatives; m.failed() || pending != 0 && s.filters[part.filter].runSome(m, pending, r.doubtful) {
			return true
		}
	}
	return false
}
