package eval

import (
	"math"
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// State has one canonical value for each variable, in the order of ir.Spec.Variables.
type State = []value.Value

const (
	// pollInterval is the work between two checks for cancellation.
	pollInterval  = 1 << 18
	unlimitedWork = 1 << 60
)

// A cell holds a bound identifier or a cached result.
type cell struct {
	val   value.Value
	stamp uint64
}

// registers is the part of a Machine that a failed evaluation leaves inconsistent.
type registers struct {
	cells      []cell // of activation
	activation *activation
	depth      int // the number of activations in use
	instances  int // see maxInstances
	pending    []continuation
	savedVars  []value.Value // the banks that ENABLED has set aside
}

// Machine evaluates the formulas of a Program. It is not safe for concurrent use,
// and a callback must not start another evaluation on the same Machine.
//
// An error is ErrCancelled or unwraps to a *source.Diagnostic. The Machine stays
// usable after an error. A panic in a callback passes through.
type Machine struct {
	heap *value.Heap
	vars []value.Value // all banks; None marks a variable without a value
	registers
	current *node // the node whose operation is in progress

	clock     uint64 // the latest stamp
	retracted uint64 // when an assignment was last undone
	pinned    uint64 // the earliest stamp for which the innermost region pinned a value
	work      int64
	pollAt    int64
	giveUpAt  int64

	observer        observer
	memos           []memoTable
	memoBytes       int
	keptBytes       int64
	firstCacheBytes int // of the caches before they grow
	points          *[1 << pointBits]point

	program    *Program
	unit       *unit
	stack      []*activation
	lambda     *lambda
	step       *stepCode
	next       State       // bank 1
	successor  State       // the copy of next that yield receives
	wanted     *wantedStep // set during DescribeTo
	skipped    []bool      // by action; may be nil
	result     value.Value
	yield      func(action int, successor State) bool
	inCallback bool
	silent     bool
	quiet      bool           // see mute
	worker     *effect.Worker // see context
	call       effect.Call    // in progress; a local variable would be allocated
	random     random
	cancelled  func() bool
	spender    func(int64) // heapPoll, which is Heap.Poll during an evaluation
}

// NewMachine returns a Machine with empty caches.
func (p *Program) NewMachine() *Machine {
	// The spare capacity keeps the variables of two machines out of one cache line.
	const padding = 32
	size := p.banks * p.width
	storage := make([]value.Value, size+p.width+padding)
	m := &Machine{
		program:   p,
		heap:      p.table.NewHeap(),
		vars:      storage[:size],
		next:      storage[p.width : p.width+p.variables],
		successor: slices.Clip(storage[size : size+p.variables]),
		cancelled: p.options.Cancelled,
		giveUpAt:  math.MaxInt64,
		pollAt:    pollInterval,
	}
	m.heap.Output, m.spender = p.options.Print, m.heapPoll
	return m
}

// Heap returns the heap of m. Each evaluation frees its temporary values.
func (m *Machine) Heap() *value.Heap { return m.heap }

// Interrupt replaces Options.Cancelled for this Machine.
func (m *Machine) Interrupt(cancelled func() bool) { m.cancelled = cancelled }

// Work returns the work that m has done. The unit is about one call of a closure. The
// function given to Interrupt is called at regular intervals of work.
func (m *Machine) Work() int64 { return m.work }

// Running returns the formula of the latest evaluation. It returns nil if that evaluation only counts conjuncts.
func (m *Machine) Running() *ir.Expr {
	if m.unit == nil {
		return nil
	}
	return m.unit.expr
}

// Silence makes an evaluation fail where it would give a new warning.
func (m *Machine) Silence() { m.silent = true }

// Skip makes m treat the marked actions as FALSE in the next-state relation, without evaluating them.
// The slice has an element for each of Program.Actions, or is nil.
func (m *Machine) Skip(actions []bool) { m.skipped = actions }

func (m *Machine) skips(action int) bool { return m.skipped != nil && m.skipped[action] }

// Init calls yield for each initial state, as Next does for successors.
func (m *Machine) Init(yield func(State) bool) error {
	return m.enumerate(m.program.init, nil, func(_ int, s State) bool { return yield(s) })
}

// Next calls yield for each successor of s in TLC's order, until yield returns
// false. A successor may occur more than once, and is valid only during the call.
// The action is an index in Program.Actions.
func (m *Machine) Next(s State, yield func(action int, successor State) bool) error {
	return m.enumerate(m.program.next, s, yield)
}

// Enumerator compiles another next-state relation or initial predicate for Enumerate.
func (p *Program) Enumerator(e *ir.Expr, initial bool) (*Formula, error) {
	if initial {
		return p.formula(e, initRole, nil)
	}
	return p.formula(e, nextRole, nil)
}

// Enumerate is like Next for a result of Enumerator, or like Init if s is nil.
func (m *Machine) Enumerate(f *Formula, s State, yield func(State) bool) error {
	return m.enumerate(f, s, func(_ int, t State) bool { return yield(t) })
}

func (m *Machine) enumerate(f *Formula, s State, yield func(int, State) bool) error {
	if f == nil {
		return nil
	}
	m.yield = yield
	_, err := m.Holds(f, s, nil)
	return err
}

// Holds evaluates a Boolean formula on the step from s to t.
// A state that the formula does not use may be nil.
func (m *Machine) Holds(f *Formula, s, t State) (bool, error) {
	holds, err := m.execute(f.fast, f.fast.test, s, t)
	if err != nil && f.fast.reordered && err != ErrCancelled {
		if u, compileErr := f.plain(); compileErr == nil {
			return m.execute(u, u.test, s, t)
		}
	}
	if err != nil {
		err = m.diagnose(err, f, func(u *unit) testCode { return u.test }, s, t)
	}
	return holds, err
}

// Value is like Holds for a formula of any type. The result is canonical.
func (m *Machine) Value(f *Formula, s, t State) (value.Value, error) {
	if _, err := m.execute(f.fast, f.fast.evaluate, s, t); err != nil {
		return value.None, m.diagnose(err, f, func(u *unit) testCode { return u.evaluate }, s, t)
	}
	return m.result, nil
}

func (m *Machine) reset() {
	m.heap.Reset()
	m.heap.Poll = m.spender
	m.depth, m.instances, m.inCallback = 0, 0, false
	m.pending, m.savedVars = m.pending[:0], m.savedVars[:0]
}

// begin prepares m for the code of u.
func (m *Machine) begin(u *unit) {
	if missing := u.memoCount - len(m.memos); missing > 0 {
		m.memos = append(m.memos, make([]memoTable, missing)...)
	}
	m.reset()
	m.unit, m.current, m.step = u, u.root, &u.whole
	m.activate(u.frame, nil, nil)
}

// execute runs code, which belongs to u, on the step from s to t.
func (m *Machine) execute(u *unit, code testCode, s, t State) (result bool, err error) {
	finished := false
	defer func() {
		if m.heap.Poll = nil; finished || m.inCallback {
			return
		}
		err = asError(recover())
		if d, ok := err.(*source.Diagnostic); ok {
			m.locate(d)
		} else if full, ok := err.(memoryError); ok {
			full.Span = m.current.scope.expr.Span
			m.heap.Shrink()
		}
	}()
	m.begin(u)
	m.spend(entryCost)
	load(m.vars[:len(m.next)], s)
	if u.root.isVolatile() || u.role != expressionRole {
		load(m.next, t)
	}
	result = code(m)
	finished = true
	return result, nil
}

func load(bank, s State) {
	if s == nil {
		clear(bank)
	} else {
		copy(bank, s)
	}
}

// at returns the heap for an operation whose errors belong to n.
// The operands must be evaluated first.
func (m *Machine) at(n *node) *value.Heap {
	m.current = n
	return m.heap
}

func (m *Machine) bind(slot int, v value.Value) {
	m.clock++
	m.cells[slot] = cell{v, m.clock}
}

// retract expires the cached results that depend on primed variables.
func (m *Machine) retract() {
	m.clock++
	m.retracted = m.clock
}

// stamp returns the stamp of a valid result that belongs to the given cell.
func (m *Machine) stamp(owner int, volatile bool) uint64 {
	if volatile {
		return max(m.cells[owner].stamp, m.retracted)
	}
	return m.cells[owner].stamp
}

func (m *Machine) store(c *cell, v value.Value, stamp uint64) {
	*c = cell{v, stamp}
	m.pin(v, stamp)
}

// spend accounts for work, and periodically checks whether to stop.
func (m *Machine) spend(work int64) {
	if m.work += work; m.work > m.pollAt {
		m.poll()
	}
}

func (m *Machine) heapPoll(work int64) {
	if m.spend(work); work == 0 && m.cancelled != nil && m.cancelled() {
		panic(abort{ErrCancelled})
	}
}

func (m *Machine) poll() {
	m.pollAt = min(m.work+pollInterval, m.giveUpAt)
	if m.work > m.giveUpAt {
		panic(abort{errGaveUp})
	}
	if m.cancelled != nil && m.cancelled() {
		panic(abort{ErrCancelled})
	}
}
