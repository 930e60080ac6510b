package eval

import (
	"reflect"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// A target says which variables an action assigns, and why.
type target struct {
	bank    int
	enabled bool // the action is the operand of ENABLED
}

// A position describes what precedes a part of an action.
type position struct {
	target
	// touched tells for each variable whether it may already have a value.
	touched []bool
}

func (g *generator) start(t target) position {
	program := g.lowerer.program
	touched := make([]bool, program.width)
	for i := program.variables; i < program.width && !t.enabled; i++ {
		touched[i] = true // A step is complete without the abstract variables.
	}
	return position{t, touched}
}

// anywhere returns a position at which any variable may have a value.
func (g *generator) anywhere(t target) position {
	return position{t, slices.Repeat([]bool{true}, g.lowerer.program.width)}
}

// after returns the position that follows the nodes.
func (p position) after(nodes ...*node) position {
	p.touched = slices.Clone(p.touched)
	for _, n := range nodes {
		if n.banks&unknownBank != 0 {
			p.touched = slices.Repeat([]bool{true}, len(p.touched))
		}
		for _, read := range n.paths {
			if read.usesBank(p.bank) {
				p.touched[read.variable()%len(p.touched)] = true
			}
		}
	}
	return p
}

// mayBeComplete reports whether every variable may have a value. From then on,
// TLC evaluates the rest of an action as an ordinary predicate.
func (p position) mayBeComplete() bool {
	return !p.enabled && len(p.touched) > 0 && !slices.Contains(p.touched, false)
}

func (m *Machine) isComplete() bool { return !slices.Contains(m.next, value.None) }

// takesApart reports whether n is more than a guard that continues the action at most once.
// TLC takes every formula apart, which matters only if the formula has primes or effects.
// A guard within ENABLED may be evaluated twice, so there it also matters if the formula prints.
func (t target) takesApart(n *node) bool {
	return n.usesBank(t.bank) || n.isEffectful() || t.enabled && n.prints
}

// action returns code that calls next for each way of satisfying n.
// The code undoes its assignments before it returns.
func (g *generator) action(n *node, p position, next testCode) testCode {
	g.lowerer.descend(n.scope.expr)
	defer func() { g.lowerer.nesting-- }()
	if g.lowerer.probes != nil {
		if code := g.observed(n, p, next); code != nil {
			return code
		}
	}
	if !p.takesApart(n) {
		if p.enabled {
			return g.enabledGuard(n, next)
		}
		return guarded(n, g.guard(n, p), next)
	}
	switch n.op {
	case ir.And:
		return g.sequence(n, p, next)
	case ir.Or, ir.Exists, ir.Forall:
		return metered(g, n, g.branching(n, p, next))
	case ir.If:
		return branch(n, g.test(n.args[0]), g.action(n.args[1], p, next), g.action(n.args[2], p, next))
	case ir.Eq, ir.In, ir.SubsetEq:
		if p.assigns(n) {
			return metered(g, n, g.assignment(n, p, next))
		}
	case ir.Apply:
		if n.args[0].op == ir.Function {
			return g.appliedAction(n, p, next)
		}
	case ir.Compose:
		return g.composition(n, p, next)
	case opShared:
		return g.deferredAction(n, p, next)
	case opOuter, opCall:
		return g.actionInFrame(n, p, next)
	case opParam, opApplyParam:
		return g.parameterAction(n, p, next)
	case opStep:
		return metered(g, n, g.step(n, p, next))
	case opRepeated:
		return g.action(n.args[0], p, next)
	}
	return guarded(n, g.test(n), next)
}

func guarded(n *node, condition, next testCode) testCode {
	cost := int64(n.cost) + 1
	return func(m *Machine) bool {
		m.work += cost
		return !condition(m) || next(m)
	}
}

//go:noinline
func alternatives(branches []testCode) testCode {
	return func(m *Machine) bool {
		m.spend(int64(len(branches)))
		for _, b := range branches {
			if !b(m) {
				return false
			}
		}
		return true
	}
}

// keeping wraps the continuation of an action that binds a slot, and restores the slot
// afterwards. Nodes are shared, so the continuation may evaluate the same binder again.
//
//go:noinline
func keeping(slot int, next testCode) testCode {
	return func(m *Machine) bool {
		saved := m.cells[slot]
		more := next(m)
		if m.cells[slot].stamp != saved.stamp {
			m.bind(slot, saved.val)
		}
		return more
	}
}

// conjunctOrder returns which of the n instances of \A is at position i in an
// action. TLC takes the first, and then the others from last to second.
func conjunctOrder(i, n int) int {
	if i == 0 {
		return 0
	}
	return n - i
}

// conjuncts returns the operands of the And n in the order of an action.
func (n *node) conjuncts() []*node {
	args := slices.Clone(n.args)
	if n.unrolled {
		slices.Reverse(args[1:])
	}
	return args
}

func (g *generator) flatten(list []*node, n *node, p position) []*node {
	g.lowerer.descend(n.scope.expr)
	g.lowerer.nesting--
	for _, a := range n.conjuncts() {
		if a.op == ir.And && p.takesApart(a) && !a.unrolled {
			list = g.flatten(list, a, p)
		} else {
			list = append(list, a)
		}
	}
	return list
}

func (g *generator) sequence(n *node, p position, next testCode) testCode {
	code := g.chain(n.scope, g.flatten(nil, n, p), p, next)
	if n.unrolled {
		return g.unlessComplete(n, p, code, next)
	}
	return code
}

// chain generates conjuncts. It combines adjacent guards, and adjacent unchanged variables.
func (g *generator) chain(s scope, list []*node, p position, next testCode) testCode {
	if len(list) == 0 {
		return next
	}
	leading := func(matches func(*node) bool) int {
		count := 0
		for g.lowerer.optimize && count < len(list) && matches(list[count]) {
			count++
		}
		return count
	}
	if count := leading(p.copies); count > 0 {
		return copyVariables(list[:count], len(p.touched), g.chain(s, list[count:], p.after(list[:count]...), next))
	}
	first, count := list[0], max(1, leading(func(n *node) bool { return !p.takesApart(n) }))
	if count > 1 && g.caching == cacheAcrossStates {
		first = g.lowerer.regroup(s, list[:count])
	} else {
		count = 1
	}
	return g.action(first, p, g.chain(s, list[count:], p.after(first), next))
}

func (g *generator) branching(n *node, p position, next testCode) testCode {
	var code testCode
	switch n.op {
	case ir.Or:
		code = alternatives(transform(n.args, func(a *node) testCode { return g.action(a, p, next) }))
	case ir.Exists:
		l := g.loop(n, g.action(n.args[1], p, keeping(n.slots[0].index, next)), false)
		code = func(m *Machine) bool { return !l.run(m) }
	default:
		code = g.universal(n, p, next)
	}
	return g.unlessComplete(n, p, code, next)
}

func (g *generator) unlessComplete(n *node, p position, code, next testCode) testCode {
	probes := g.lowerer.probes
	if !p.mayBeComplete() || probes != nil && probes.testing {
		return code
	}
	test := g.test(n)
	if probes != nil {
		test = g.observedTest(n, p)
	}
	return func(m *Machine) bool {
		if m.isComplete() {
			return !test(m) || next(m)
		}
		return code(m)
	}
}

// A continuation is pending work that is known only at run time: the return
// from another frame, or the remaining instances of \A.
type continuation struct {
	activation *activation
	next       testCode
	elements   []value.Value
}

// within runs body with c as the innermost continuation.
func (m *Machine) within(c continuation, body testCode) bool {
	m.pending = append(m.pending, c)
	more := body(m)
	m.pending = m.pending[:len(m.pending)-1]
	return more
}

// resume runs the innermost continuation.
func resume(m *Machine) bool {
	last, current := len(m.pending)-1, m.activation
	c := m.pending[last]
	m.pending = m.pending[:last]
	m.spend(1)
	m.switchTo(c.activation)
	more := c.next(m)
	m.switchTo(current)
	m.pending = append(m.pending, c)
	return more
}

// maxInstances limits the instances of an \A that may assign variables.
// Each instance is nested in the continuation of the previous one.
const maxInstances = 100_000

func (g *generator) universal(n *node, p position, next testCode) testCode {
	l := g.loop(n, nil, false)
	l.body = g.action(n.args[1], p.after(n), keeping(l.slot, func(m *Machine) bool {
		top := len(m.pending) - 1
		rest := m.pending[top].elements
		if len(rest) == 0 {
			return resume(m)
		}
		m.pending[top].elements = rest[:len(rest)-1]
		m.bind(l.slot, rest[len(rest)-1])
		m.spend(l.cost)
		more := l.body(m)
		m.pending[top].elements = rest
		return more
	}))
	return func(m *Machine) bool {
		elements := l.elements(m)
		if len(elements) == 0 {
			return next(m)
		}
		if m.instances += len(elements); m.instances > maxInstances {
			panic(m.errorAt(n, source.Limit, `\A expands to more than %d conjuncts that may assign variables`, maxInstances))
		}
		m.bind(l.slot, elements[0])
		more := m.within(continuation{m.activation, next, elements[1:]}, l.body)
		m.instances -= len(elements)
		return more
	}
}

// actionInFrame generates an opOuter or opCall.
func (g *generator) actionInFrame(n *node, p position, next testCode) testCode {
	hops := n.hops()
	if n.op == opOuter {
		body := g.action(n.args[0], p, resume)
		return func(m *Machine) bool {
			current := m.ascend(hops)
			more := m.within(continuation{activation: current, next: next}, body)
			m.switchTo(current)
			return more
		}
	}
	key := bodyKey{proc: n.proc, target: p.target}
	body := g.bodies[key]
	if body == nil {
		body = new(procedureCode)
		g.bodies[key] = body
		body.action = g.action(n.proc.body, g.anywhere(p.target), resume)
	}
	args := g.thunks(n, p.target)
	// A tail call needs no continuation of its own, which each successor would pass through.
	tail := reflect.ValueOf(next).Pointer() == reflect.ValueOf(resume).Pointer()
	return g.unlessComplete(n, p, func(m *Machine) (more bool) {
		if m.enter(n, hops, args); tail {
			more = body.action(m)
		} else {
			more = m.within(continuation{activation: m.activation.caller, next: next}, body.action)
		}
		m.leave()
		return more
	}, next)
}

func (g *generator) enabled(n *node) testCode {
	search := g.action(n.args[0], g.start(target{n.index, true}), func(*Machine) bool { return false })
	width := g.lowerer.program.width
	return func(m *Machine) bool {
		bank, base := m.vars[n.index*width:][:width], len(m.savedVars)
		m.savedVars = append(m.savedVars, bank...)
		clear(bank)
		m.retract()
		found := !search(m)
		copy(bank, m.savedVars[base:])
		m.savedVars = m.savedVars[:base]
		m.retract()
		return found
	}
}
