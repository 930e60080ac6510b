package eval

import (
	"unsafe"

	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// MaxRecursion limits the depth of calls to recursive operators and functions.
// The limit is lower for a deeply nested body; see maxStackHeight.
const MaxRecursion = 20_000

// maxStackHeight limits the depth of calls times the height of the called body.
// It keeps a deeply nested body from exhausting the goroutine's stack, which is fatal.
const maxStackHeight = 1_000_000

// An activation holds the cells of one evaluation of a formula or procedure.
type activation struct {
	frame  *frame
	cells  []cell
	parent *activation // the activation of frame.parent
	caller *activation
	args   []thunk // to be run in caller
}

// A bodyKey identifies the code of a procedure as a value, as a function that is
// applied, or as an action with a target.
type bodyKey struct {
	proc    *procedure
	applied bool
	target  target
}

// procedureCode lets a recursive call refer to code that is not yet generated.
type procedureCode struct {
	value  valueCode
	apply  applyCode
	action testCode
}

// hops returns the number of frames from an opOuter or opApplyParam to its first operand, or from an
// opCall to the frame that encloses the procedure.
func (n *node) hops() int {
	if n.op == opCall {
		return n.scope.frame.depth - n.proc.frame.parent.depth
	}
	return n.scope.frame.depth - n.args[0].scope.frame.depth
}

func (a *activation) ancestor(hops int) *activation {
	for range hops {
		a = a.parent
	}
	return a
}

func (m *Machine) switchTo(a *activation) { m.activation, m.cells = a, a.cells }

// ascend switches to an enclosing activation and returns the current one.
func (m *Machine) ascend(hops int) *activation {
	current := m.activation
	m.switchTo(current.ancestor(hops))
	return current
}

// activate starts an activation. The cells need no clearing, because the stamps
// of their earlier contents never recur.
func (m *Machine) activate(f *frame, parent *activation, args []thunk) {
	if m.depth == len(m.stack) {
		m.stack = append(m.stack, new(activation))
	}
	a := m.stack[m.depth]
	m.depth++
	if size := int(f.size.Load()); len(a.cells) < size {
		a.cells = make([]cell, size+size/4)
	}
	a.frame, a.parent, a.caller, a.args = f, parent, m.activation, args
	m.switchTo(a)
	m.bind(0, value.None)
}

// activateAll activates f and the frames around it, for the evaluation of a constant.
func (m *Machine) activateAll(f *frame) {
	if f != nil {
		m.activateAll(f.parent)
		m.activate(f, m.activation, nil)
	}
}

func (m *Machine) enter(call *node, hops int, args []thunk) {
	if m.depth > call.proc.maxDepth {
		failure := m.errorAt(call, source.Limit, "the recursion of %s is more than %d calls deep", call.proc.def.Name, call.proc.maxDepth)
		failure.diagnostic.Cause = transition.Recursion
		failure.diagnostic.Remedy = "check that every recursive call gets closer to a base case"
		panic(failure)
	}
	m.spend(callCost + int64(call.proc.body.cost))
	m.activate(call.proc.frame, m.activation.ancestor(hops), args)
}

func (m *Machine) leave() {
	m.depth--
	m.switchTo(m.activation.caller)
}

//go:noinline
func parameterCode(g *generator, n *node) valueCode {
	if n.isEffectful() { // The argument decides whether it is evaluated again.
		return throughParameter(g, n, func(m *Machine, t *thunk) value.Value { return t.value(m) })
	}
	index, volatile := n.index, n.isVolatile()
	return func(m *Machine) value.Value {
		c, stamp := &m.cells[1+index], m.stamp(0, volatile)
		if c.stamp != stamp {
			a := m.activation
			m.switchTo(a.caller)
			m.store(c, a.args[index].value(m), stamp)
			m.switchTo(a)
		}
		return c.val
	}
}

func (g *generator) call(n *node) valueCode {
	key := bodyKey{proc: n.proc}
	body := g.bodies[key]
	if body == nil {
		body = new(procedureCode)
		g.bodies[key] = body
		body.value = g.value(n.proc.body)
	}
	args, hops := g.thunks(n), n.hops()
	code := func(m *Machine) value.Value {
		r := m.beginRegion()
		m.enter(n, hops, args)
		v := body.value(m)
		m.leave()
		if v.Stable() {
			r.collect(m)
		}
		r.end(m)
		return v
	}
	if n.proc.def.Function && !n.prints {
		return tabulate(n, args[0].value, code)
	}
	return code
}

// callAndApply returns code that evaluates the function that n returns for one key only.
func (g *generator) callAndApply(n *node) applyCode {
	id := bodyKey{proc: n.proc, applied: true}
	body := g.bodies[id]
	if body == nil {
		body = new(procedureCode)
		g.bodies[id] = body
		body.apply = g.applier(n.proc.body)
	}
	args, hops := g.thunks(n), n.hops()
	return func(m *Machine, key value.Value) value.Value {
		m.enter(n, hops, args)
		v := body.apply(m, key)
		m.leave()
		return v
	}
}

// A point is a cached value of a recursive function.
type point struct {
	proc *procedure
	key  pointKey
	cell
}

// A pointKey is a stable value followed by None, or the items of a short tuple.
type pointKey [3]value.Value

const pointBits = 12

// tabulate caches the values of a recursive function while its context is unchanged.
func tabulate(n *node, argument, compute valueCode) valueCode {
	context := node{scope: scope{frame: n.proc.frame.parent}, dependencies: n.proc.dependencies}
	owner, hops, volatile := context.owner(), n.hops(), context.isVolatile()
	return func(m *Machine) value.Value {
		key := pointKey{argument(m)}
		if m.heap.Kind(key[0]) == value.KindTuple {
			if items := m.heap.Items(key[0]); len(items) > 1 && len(items) <= len(key) {
				copy(key[:], items)
			}
		}
		if !max(key[0], key[1], key[2]).Stable() {
			return compute(m)
		}
		current := m.ascend(hops)
		stamp := m.stamp(owner, volatile)
		m.switchTo(current)
		if m.points == nil {
			m.points = new([1 << pointBits]point)
			m.firstCacheBytes += int(unsafe.Sizeof(*m.points))
		}
		p := &m.points[mix(mix(mix(uint64(n.proc.body.id), key[0]), key[1]), key[2])>>(64-pointBits)]
		if p.stamp != stamp || p.proc != n.proc || p.key != key {
			m.store(&p.cell, compute(m), stamp)
			p.proc, p.key = n.proc, key
		}
		return p.val
	}
}
