package eval

import (
	"cmp"
	"sync/atomic"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// The kinds of generated code. Small functions that return code are marked
// "noinline", so that the compiler inlines the calls within their closures.
type (
	valueCode func(*Machine) value.Value
	// testCode is a predicate. It is also an action together with its
	// continuation, whose result is false if the enumeration must stop.
	testCode   func(*Machine) bool
	memberCode func(m *Machine, element value.Value) bool
	// applyCode returns None for a key outside the domain.
	applyCode func(m *Machine, key value.Value) value.Value
)

// caching says which caches generated code uses.
type caching int

const (
	cacheNothing caching = iota // the code needs no new cells
	cacheInCells
	cacheAcrossStates
)

// minCachedCost is the cost below which evaluating a node again is cheaper than a cell.
const minCachedCost = 6

// A generator turns nodes into closures. It generates each node once per kind of code.
type generator struct {
	lowerer *lowerer
	caching caching
	code    map[*node]*generated
	bodies  map[bodyKey]*procedureCode
	profile *Profile // nil unless the code has meters
}

// generated is what a generator knows about one node.
type generated struct {
	value  valueCode
	test   testCode
	member memberCode
	apply  applyCode
	kept   *keptValue

	signature signature // 0 until it is known

	lazy, lazyKnown bool     // see isLazy
	eager           testCode // see isEager
	rule, ruleKnown bool     // see isRule
	assigned        bool     // the result is assigned to a variable
	covered         bool     // the only user is memoized with the same key
}

func (l *lowerer) newGenerator(c caching) *generator {
	return &generator{lowerer: l, caching: c, code: map[*node]*generated{}, bodies: map[bodyKey]*procedureCode{}}
}

func (g *generator) of(n *node) *generated {
	c := g.code[n]
	if c == nil {
		c = new(generated)
		g.code[n] = c
	}
	return c
}

// value returns the code for the value of n.
func (g *generator) value(n *node) valueCode {
	c := g.of(n)
	if c.value != nil {
		return c.value
	}
	memoized := g.planMemo(n)
	if n.isBoolean() && n.op != ir.Var {
		c.value = asValue(metered(g, n, g.predicate(n)))
	} else {
		c.value = metered(g, n, g.expression(n))
	}
	if memoized {
		c.value = g.memoize(n, c.value)
	}
	switch {
	case !g.isCached(n):
	case n.op == opShared && n.index != sharedOperand:
		c.value = g.keep(n, c.value)
	default:
		c.value = cache(n, c.value)
	}
	return c.value
}

//go:noinline
func asValue(test testCode) valueCode {
	return func(m *Machine) value.Value { return value.Bool(test(m)) }
}

// test returns the code for a node that must be a Boolean.
func (g *generator) test(n *node) testCode {
	c := g.of(n)
	if c.test != nil {
		return c.test
	}
	if (n.isBoolean() && n.op != ir.Var || n.op == ir.If) && !g.planMemo(n) && !g.isCached(n) {
		c.test = metered(g, n, g.predicate(n))
		return c.test
	}
	if n.isBoolean() && n.op != ir.Var && !g.isCached(n) {
		c.test = g.memoizeTest(n, metered(g, n, g.predicate(n)))
		return c.test
	}
	code := g.value(n)
	c.test = func(m *Machine) bool {
		v := code(m)
		if !v.IsBool() {
			m.at(n).AsBool(v)
		}
		return v == value.True
	}
	return c.test
}

func (g *generator) isCached(n *node) bool {
	if n.shared != nil {
		return true
	}
	if n.isEffectful() {
		return n.op == opShared && g.caching != cacheNothing
	}
	reused := n.uses > 1 || n.hoisted && !n.prints
	return reused && g.caching != cacheNothing && n.fullCost >= minCachedCost && n.pathLength == 0
}

// cache returns code that runs compute only if its previous result has expired.
func cache(n *node, compute valueCode) valueCode {
	if n.isConstant() {
		shared := cmp.Or(n.shared, new(atomic.Uint32))
		return func(m *Machine) value.Value {
			v := value.Value(shared.Load())
			if v == value.None {
				v = m.heap.Keep(compute(m))
				shared.Store(uint32(v))
			}
			return v
		}
	}
	index, owner, volatile := n.scope.frame.reserve(1), n.owner(), n.isVolatile()
	return func(m *Machine) value.Value {
		c, stamp := &m.cells[index], m.stamp(owner, volatile)
		if c.stamp != stamp {
			m.store(c, compute(m), stamp)
		}
		return c.val
	}
}

// expression returns uncached code for a node that is not a Boolean operation.
func (g *generator) expression(n *node) valueCode {
	switch n.op {
	case opConst:
		v := n.val
		return func(*Machine) value.Value { return v }
	case opSlot:
		index := n.index
		return func(m *Machine) value.Value { return m.cells[index].val }
	case ir.Var:
		index := n.index
		return func(m *Machine) value.Value {
			v := m.vars[index]
			if v == value.None {
				m.failUnassigned(n)
			}
			return v
		}
	case opParam:
		return parameterCode(g, n)
	case opOuter:
		code, hops := g.value(n.args[0]), n.hops()
		return func(m *Machine) value.Value {
			current := m.ascend(hops)
			v := code(m)
			m.switchTo(current)
			return v
		}
	case opCall:
		return g.call(n)
	case opApplyParam:
		return throughParameter(g, n, func(m *Machine, t *thunk) value.Value { return t.value(m) })
	case opEffect:
		return g.impure(n)
	case opOnce, opShared, opStep, opProbe, opWhole, opRepeated, opCalled:
		return g.value(n.args[0])
	case opFail:
		return func(m *Machine) value.Value { panic(m.errorAt(n, source.Class(n.index), "%s", n.text)) }
	case ir.If:
		return branch(n, g.test(n.args[0]), g.value(n.args[1]), g.value(n.args[2]))
	case ir.Builtin:
		return g.native(n)
	case ir.Apply:
		return g.application(n)
	case ir.Except:
		return g.except(n)
	case ir.Function:
		return g.function(n)
	case ir.Domain:
		return g.domain(n)
	case ir.Tuple, ir.Record:
		return g.aggregate(n)
	case opParts:
		return g.parts(n)
	case opSequence:
		return g.sequenceValue(n)
	case opJoin:
		return g.join(n)
	case opMembers:
		return g.members(n)
	case ir.Choose:
		return g.choose(n)
	}
	return g.set(n)
}

func branch[T any, Code ~func(*Machine) T](n *node, condition testCode, then, otherwise Code) Code {
	thenCost, otherCost := int64(n.args[1].cost), int64(n.args[2].cost)
	return func(m *Machine) T {
		if condition(m) {
			m.work += thenCost
			return then(m)
		}
		m.work += otherCost
		return otherwise(m)
	}
}

func (g *generator) unary(n *node, op func(*value.Heap, value.Value) value.Value) valueCode {
	operand := g.value(n.args[0])
	return func(m *Machine) value.Value {
		a := operand(m)
		return op(m.at(n), a)
	}
}

func (g *generator) binary(n *node, op func(h *value.Heap, a, b value.Value) value.Value) valueCode {
	left, right := g.value(n.args[0]), g.value(n.args[1])
	return func(m *Machine) value.Value {
		a, b := left(m), right(m)
		return op(m.at(n), a, b)
	}
}
