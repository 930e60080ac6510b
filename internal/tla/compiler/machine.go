package compiler

import (
	"unsafe"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const (
	// A Machine gives up on a state that has more successors or a longer list than this.
	maxSuccessorWords = 1 << 18
	maxListed         = 1 << 12
	// maxListWords is the size at which Machine.lists is emptied.
	maxListWords = 1 << 18
	pollInterval = 1 << 14
)

// A Machine runs a Program for one goroutine. It works without callbacks.
type Machine struct {
	registers [registers]uint64
	next      []uint64 // the registers of the next state
	tables    []table
	stack     []uint64
	attempt

	out *Successors

	program     *Program
	evaluator   *eval.Machine
	single      *singleAction // nil until it is needed
	heap        *value.Heap
	permuter    *value.Permuter // nil without symmetry
	images      imageCache
	inputs      []value.Value
	lists       []value.Value
	selected    []value.Value // a stack of lists under construction
	specialized []operation   // the first stands for any operation once the Machine has failed
	tableBytes  int
	freeBytes   int // the part of tableBytes that needed no permission
	sieveBytes  int
	iterations  int
	evaluations uint32 // wraps around
	sieves      []*sieveState
	fills       uint64 // see Faults.inject
	cancelled   func() bool
}

// NewMachine returns a Machine with empty tables. It gives up when cancelled returns true.
func (p *Program) NewMachine(cancelled func() bool) *Machine {
	m := &Machine{program: p, evaluator: p.terms.NewMachine()}
	m.heap, m.next = m.evaluator.Heap(), m.registers[nextBase:][:p.layout.Words]
	m.Interrupt(cancelled)
	if p.symmetry != nil {
		m.permuter = m.heap.NewPermuter(p.symmetry)
	}
	m.forget()
	return m
}

// Interrupt replaces the function that makes m give up. The Machine calls it at regular intervals of Work.
func (m *Machine) Interrupt(cancelled func() bool) {
	m.cancelled = cancelled
	m.evaluator.Interrupt(cancelled)
}

// Work returns the work of the loops and evaluations of m. It omits the lookups, so it does not predict time.
func (m *Machine) Work() int64 { return int64(m.iterations) + m.evaluator.Work() }

// WeightedWork is like Work, but it adds the lookups of a typical loop body to each iteration.
func (m *Machine) WeightedWork() int64 {
	const iterationWork = 16
	return iterationWork*int64(m.iterations) + m.evaluator.Work()
}

// Bytes returns the memory of m that eval.Program.LimitCaches does not limit.
func (m *Machine) Bytes() uint64 {
	own := m.freeBytes + m.sieveBytes + cap(m.tables)*int(unsafe.Sizeof(table{})) + 4*cap(m.lists) + 16*cap(m.specialized)
	return uint64(own) + m.evaluator.Bytes() + m.permuter.Bytes()
}

// forget empties the tables.
func (m *Machine) forget() {
	m.freeBytes = 0
	m.tables, m.lists, m.specialized, m.tableBytes = nil, nil, []operation{constant(false)}, 0
	m.addTables()
}

// addTables gives m a table for each lookup and sieve that has been compiled.
func (m *Machine) addTables() {
	for count := int(m.program.lookups.Load()); len(m.tables) < count; {
		m.tables = append(m.tables, table{entries: noEntries})
	}
	for count := int(m.program.sieveCount.Load()); len(m.sieves) < count; {
		m.sieves = append(m.sieves, new(sieveState))
	}
}

// load sets the current state. The Machine gives up if that does not fit the layout.
func (m *Machine) load(state []uint64) {
	if len(m.lists) > maxListWords || len(m.specialized) > maxListWords {
		m.forget()
	}
	for i, word := range state[:len(m.next)] {
		m.registers[uint8(currentBase+i)] = word
	}
	m.stack = m.stack[:0]
	m.require(Fits(state))
}

// loadUnchanged is load for an action. The next state starts as a copy of the current one, so
// x' = x needs no write, and even the first guard can read x'.
func (m *Machine) loadUnchanged(state []uint64) {
	m.load(state)
	m.restoreNext(state[:len(m.next)])
}

// Successors lists the steps from one state.
type Successors struct {
	States  []uint64 // adjacent
	Actions []uint16 // for each state, an index in eval.Program.Actions
}

// Next sets out to the successors of a state, in the order of eval.Machine.Next.
// It reports false if the Machine gives up.
func (m *Machine) Next(state []uint64, out *Successors) bool {
	m.begin()
	return m.expand(m.program.next, state, out)
}

func (m *Machine) expand(relation operation, state []uint64, out *Successors) bool {
	out.States, out.Actions = out.States[:0], out.Actions[:0]
	if m.out != out {
		m.out = out
	}
	if m.loadUnchanged(state); !m.failed() {
		relation.run(m)
	}
	return !m.failed()
}

// Holds evaluates a predicate on a step. The next state is nil for a state predicate.
func (m *Machine) Holds(p *Predicate, state, next []uint64) (holds, ok bool) {
	m.begin()
	if m.load(state); next != nil {
		m.restoreNext(next[:len(m.next)])
		m.require(Fits(next))
	} else if p.primed {
		return false, false
	}
	holds = !m.failed() && p.code.run(m)
	return holds, !m.failed()
}

// reserve returns zeroed words, which the caller must release in reverse order.
func (m *Machine) reserve(n int) []uint64 {
	at := len(m.stack)
	if at+n > cap(m.stack) { // Earlier reservations keep the old array.
		m.stack = make([]uint64, at, 2*(at+n)+256)
	}
	m.stack = m.stack[:at+n]
	words := m.stack[at:]
	for i := range words {
		words[i] = 0
	}
	return words
}

func (m *Machine) release(words []uint64) { m.stack = m.stack[:len(m.stack)-len(words)] }

func (m *Machine) saveNext() []uint64 {
	at := len(m.stack)
	//lint:ignore S1011 A state has few words, so the loop is faster than memmove.
	for _, word := range m.next {
		m.stack = append(m.stack, word)
	}
	return m.stack[at:]
}

func (m *Machine) restoreNext(saved []uint64) {
	for i, word := range saved {
		m.registers[uint8(nextBase+i)] = word
	}
}
