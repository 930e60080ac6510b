package compiler

// This file has the operations of the intermediate form, which the package comment lists.

import (
	"math/bits"
	"sync/atomic"

	"mc/internal/tla/value"
)

type operation interface{ run(m *Machine) bool }

type constant bool

func (c constant) run(*Machine) bool { return bool(c) }

type function struct{ code func(*Machine) bool }

func (f *function) run(m *Machine) bool { return f.code(m) }

type test struct{ lookup }

func (t *test) run(m *Machine) bool { return t.word(m) != 0 }

type not struct{ operand operation }

func (n *not) run(m *Machine) bool { return !n.operand.run(m) }

type all struct{ operands []operation }

func (a *all) run(m *Machine) bool {
	for _, op := range a.operands {
		if !op.run(m) {
			return false
		}
	}
	return true
}

type anyOp struct {
	operands   []operation
	exhaustive bool // every operand runs, so that none of their errors is missed
}

func (a *anyOp) run(m *Machine) (found bool) {
	for _, op := range a.operands {
		if op.run(m) {
			if found = true; !a.exhaustive {
				break
			}
		}
	}
	return found
}

type branch struct{ condition, then, otherwise operation }

func (b *branch) run(m *Machine) bool {
	if b.condition.run(m) {
		return b.then.run(m)
	}
	return b.otherwise.run(m)
}

// A source gives the elements of a set.
type source struct {
	field *field // of a set that is one field of the current state
	list  lookup // otherwise the position of the elements in Machine.lists, above their number
}

func (s *source) elements(m *Machine) []value.Value {
	if s.field == nil {
		at := s.list.word(m)
		return m.lists[at>>32:][:uint32(at)]
	}
	elements, isSet := m.heap.Explicit(s.field.get(m.registers[:]))
	m.require(isSet)
	return elements
}

type loop struct {
	set        source
	others     []source // sets that must have elements to list if the set is empty
	register   uint8
	body       operation
	exhaustive bool
	writes     bool // the body changes the next state
}

func (l *loop) run(m *Machine) (found bool) {
	elements := l.set.elements(m)
	if len(elements) == 0 {
		return l.checkOthers(m)
	}
	// The loop may run within the continuation of another loop with the same register.
	outer, saved := m.registers[l.register], l.save(m)
	for _, x := range elements {
		if m.registers[l.register] = uint64(x); l.iterate(m, saved, &found) {
			break
		}
	}
	m.release(saved)
	m.registers[l.register] = outer
	return found
}

// checkOthers is run for an empty set.
func (l *loop) checkOthers(m *Machine) bool {
	for i := range l.others {
		l.others[i].elements(m)
	}
	return false
}

// save returns the next state if the body can change it. The caller must release the result.
func (l *loop) save(m *Machine) []uint64 {
	if l.writes {
		return m.saveNext()
	}
	return nil
}

// iterate runs the body once, and reports whether the loop ends.
func (l *loop) iterate(m *Machine, saved []uint64, found *bool) bool {
	*found = l.body.run(m) || *found
	if m.iterations++; m.iterations%pollInterval == 0 {
		m.require(!m.cancelled())
	}
	m.restoreNext(saved)
	return *found && !l.exhaustive || m.failed()
}

// A selection runs the operation whose index in Machine.specialized a lookup gives.
type selection struct {
	lookup
	general operation // serves every value
}

func (s *selection) run(m *Machine) bool {
	i := s.word(m)
	return m.specialized[i].run(m)
}

// A writeMode says how a write combines its bits with those of the state.
type writeMode uint8

const (
	replace writeMode = iota
	add
	remove
)

// A write takes one word from its lookup for each register of its target.
type write struct {
	lookup
	target region
	mode   writeMode
}

func (w *write) run(m *Machine) bool {
	if len(w.target) == 1 && w.mode == replace {
		word, to := w.word(m), w.target[0]
		m.registers[to.register] = m.registers[to.register]&^to.mask | word
		return true
	}
	for i, word := range w.words(m) {
		switch to := &m.registers[w.target[i].register]; w.mode {
		case replace:
			*to = *to&^w.target[i].mask | word
		case add:
			*to |= word
		default:
			*to &^= word
		}
	}
	return true
}

// A patch is a write of constants.
type patch struct{ changes []change }

type change struct {
	register   uint8
	mask, bits uint64
}

func (p *patch) run(m *Machine) bool {
	for _, c := range p.changes {
		m.registers[c.register] = m.registers[c.register]&^c.mask | c.bits
	}
	return true
}

// matches compares a part of the next state with the result of writes to the current state.
type matches struct {
	part    region    // of the current state
	writes  operation // to the scratch state; nil if there are none
	general operation // for writes that fail, because their value need not be one that a state can have
}

func (e *matches) run(m *Machine) (equal bool) {
	if m.failed() {
		return false
	}
	if e.writes == nil {
		return e.compare(m, currentBase)
	}
	saved := m.reserve(len(e.part)) // The writes of another matches may be in progress.
	for i, p := range e.part {
		saved[i], m.registers[scratchBase+p.register] = m.registers[scratchBase+p.register], m.registers[p.register]
	}
	if m.try(func() { e.writes.run(m) }) {
		equal = e.compare(m, scratchBase)
	} else {
		equal = e.general.run(m)
	}
	for i, p := range e.part {
		m.registers[scratchBase+p.register] = saved[i]
	}
	m.release(saved)
	return equal
}

// compare compares the part of the next state with that of the state at another register.
func (e *matches) compare(m *Machine, other uint8) bool {
	equal, layout := true, m.program.layout
	for _, p := range e.part {
		// Values that differ must also be comparable.
		for differing := (m.registers[nextBase+p.register] ^ m.registers[other+p.register]) & p.mask; differing != 0 && !m.failed(); {
			f := &layout.fields[layout.owners[p.register][bits.TrailingZeros64(differing)]]
			m.require(f.isBit || f.comparable(m.heap, m.registers[nextBase:], m.registers[other:]))
			equal, differing = false, differing&^f.mask
		}
	}
	return equal
}

type choice struct{ alternatives []operation }

func (c *choice) run(m *Machine) (found bool) {
	saved := m.saveNext()
	for _, op := range c.alternatives {
		found = op.run(m)
		if m.restoreNext(saved); found {
			break
		}
	}
	m.release(saved)
	return found
}

// A filter is a choice of at most 64 alternatives. Each group gives two sets of
// alternatives: those with a false guard, and those with a guard that fails.
type filter struct {
	groups       []lookup
	alternatives []filtered
	all          uint64
}

// A filtered is an alternative with and without the guards that the groups evaluate.
type filtered struct {
	whole, rest operation
}

func (f *filter) run(m *Machine) bool {
	pending, doubtful := f.candidates(m)
	return pending != 0 && f.runSome(m, pending, doubtful)
}

// candidates returns the alternatives that the groups do not refute, and those of them with a guard that fails.
func (f *filter) candidates(m *Machine) (pending, doubtful uint64) {
	var disabled uint64
	for i := range f.groups {
		sets := f.groups[i].words(m)
		disabled, doubtful = disabled|sets[0], doubtful|sets[1]
	}
	return f.all&^disabled | doubtful, doubtful
}

func (f *filter) runSome(m *Machine, pending, doubtful uint64) (found bool) {
	saved := m.saveNext()
	for pending != 0 && !found {
		i := bits.TrailingZeros64(pending)
		a := &f.alternatives[i]
		if pending &= pending - 1; doubtful>>i&1 != 0 {
			found = a.whole.run(m)
		} else {
			found = a.rest.run(m)
		}
		m.restoreNext(saved)
	}
	m.release(saved)
	return found
}

type emit struct{ action uint16 }

func (e *emit) run(m *Machine) bool {
	//lint:ignore S1011 A state has few words, so the loop is faster than memmove.
	for _, word := range m.next {
		m.out.States = append(m.out.States, word)
	}
	m.out.Actions = append(m.out.Actions, e.action)
	m.require(len(m.out.States) <= maxSuccessorWords)
	return m.failed()
}

type enabled struct{ action operation }

func (e *enabled) run(m *Machine) bool {
	saved := m.saveNext()
	copy(m.next, m.registers[currentBase:])
	found := e.action.run(m)
	m.restoreNext(saved)
	m.release(saved)
	return found
}

// A fallback stands for a construct that is not compiled.
type fallback struct {
	note    string
	reached atomic.Bool
}

func (f *fallback) run(m *Machine) bool {
	if m.require(false); !f.reached.Load() {
		f.reached.Store(true)
	}
	return false
}
