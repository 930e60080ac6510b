package flat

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

// NextOf is Next for the action with the given index in eval.Program.Actions.
func (m *Machine) NextOf(action int, state []uint64, out *Successors) bool {
	s := m.single
	if s == nil {
		f := m.program.byAction()
		s = &singleAction{actionFilters: f, state: make([]uint64, len(m.next)), results: make([]candidates, len(f.filters))}
		m.single = s
		m.addTables()
	}
	if s.byAction == nil {
		return false
	}
	if !slices.Equal(s.state, state[:len(s.state)]) {
		copy(s.state, state)
		clear(s.results)
	}
	if s.parts = s.byAction[action]; s.isRefuted() {
		out.States, out.Actions = out.States[:0], out.Actions[:0]
		return true
	}
	m.begin()
	return m.expand(s, state, out)
}

func (s *singleAction) isRefuted() bool {
	for _, part := range s.parts {
		if r := &s.results[part.filter]; !r.known || r.pending&part.alternatives != 0 {
			return false
		}
	}
	return true
}

func (s *singleAction) run(m *Machine) bool {
	for _, part := range s.parts {
		f, r := s.filters[part.filter], &s.results[part.filter]
		if !r.known {
			r.pending, r.doubtful = f.candidates(m)
			r.known = !m.failed()
		}
		if pending := r.pending & part.alternatives; m.failed() || pending != 0 && f.runSome(m, pending, r.doubtful) {
			return true
		}
	}
	return false
}
