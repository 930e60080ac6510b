package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// newAggregate returns an unfilled record, or a tuple if fields is None.
func newAggregate(h *value.Heap, fields value.Value, size int) (value.Value, []value.Value) {
	if fields == value.None {
		return h.NewTuple(size)
	}
	return h.NewRecord(fields, size)
}

// aggregate generates the tuple or record of the operands of n.
func (g *generator) aggregate(n *node) valueCode {
	components, fields := transform(n.args, g.value), n.val
	if order := n.sourceOrder; order != nil {
		return func(m *Machine) value.Value {
			v, items := newAggregate(m.heap, fields, len(components))
			for _, i := range order {
				items[i] = components[i](m)
			}
			return v
		}
	}
	return func(m *Machine) value.Value {
		v, items := newAggregate(m.heap, fields, len(components))
		for i, component := range components {
			items[i] = component(m)
		}
		return v
	}
}

func (g *generator) function(n *node) valueCode {
	domain, body := g.sized(n, g.value(n.args[0])), g.value(n.args[1])
	slot, cost := n.slots[0].index, int64(n.args[1].cost)+2
	return func(m *Machine) value.Value {
		set := domain(m)
		set = m.at(n).Expand(set)
		f, values := m.heap.NewFunc(set)
		for i, key := range m.heap.Items(set) {
			m.bind(slot, key)
			m.spend(cost)
			values[i] = body(m)
		}
		return f
	}
}

// isRule reports whether the function n may come straight from a constructor.
// As in TLC, applying it evaluates the body for that key only.
func (g *generator) isRule(n *node) bool {
	c := g.of(n)
	if !c.ruleKnown {
		switch n.op {
		case ir.Function:
			c.rule = true
		case opOuter, ir.Except:
			c.rule = g.isRule(n.args[0])
		case opShared:
			c.rule = n.index != sharedOperand && g.isRule(n.args[0])
		case ir.If:
			c.rule = slices.ContainsFunc(n.args[1:], g.isRule)
		case ir.Apply:
			f := n.args[0].constructor()
			c.rule = f != nil && g.isRule(f.args[1])
		case opCall: // Otherwise it is faster to compute and cache the whole result.
			c.rule = n.proc.body.infiniteFunction || g.lowerer.program.recursionOf(n.proc.def).sameKey
		}
		c.ruleKnown = true
	}
	return c.rule
}

func (g *generator) application(n *node) valueCode {
	if g.isRule(n.args[0]) {
		apply, key := g.applier(n.args[0]), g.value(n.args[1])
		return func(m *Machine) value.Value {
			x := key(m)
			v := apply(m, x)
			if v == value.None {
				m.failDomain(n, x)
			}
			return v
		}
	}
	function, key := g.value(n.args[0]), g.value(n.args[1])
	general := func(m *Machine) value.Value {
		f, x := function(m), key(m)
		return m.at(n).Apply(f, x)
	}
	if p, ok := pathOf(n); ok {
		return p.code(general)
	}
	return general
}

// applier returns the code that applies the function n.
func (g *generator) applier(n *node) applyCode {
	c := g.of(n)
	switch {
	case c.apply != nil:
	case g.isRule(n):
		c.apply = g.rule(n)
	default:
		c.apply = g.valueApplier(n)
	}
	return c.apply
}

// valueApplier returns code that evaluates the whole function n, and then applies it.
func (g *generator) valueApplier(n *node) applyCode {
	function := g.value(n)
	return func(m *Machine, key value.Value) value.Value {
		f := function(m)
		if i := m.at(n).Index(f, key); i >= 0 {
			return m.heap.Items(f)[i]
		}
		return value.None
	}
}

func (g *generator) rule(n *node) applyCode {
	switch n.op {
	case opOuter:
		return inOuterFrame(n, g.applier(n.args[0]))
	case opCall:
		return g.callAndApply(n)
	case opShared:
		if !g.isCached(n) {
			return g.applier(n.args[0])
		}
		return selected(g.kept(n).isValid, g.valueApplier(n), g.applier(n.args[0]))
	case ir.If:
		return selected(g.test(n.args[0]), g.applier(n.args[1]), g.applier(n.args[2]))
	case ir.Except:
		apply, changed, u := g.applier(n.args[0]), g.value(n.args[2]), g.update(n)
		return func(m *Machine, key value.Value) value.Value {
			old, x := apply(m, key), changed(m)
			if old == value.None || !m.at(n).Equal(x, key) {
				return old
			}
			return u.apply(m, old, u.path[1:])
		}
	case ir.Apply:
		return g.nestedRule(n)
	}
	inDomain, body := g.member(n.args[0]), g.value(n.args[1])
	slot, cost := n.slots[0].index, int64(n.args[1].cost)
	return func(m *Machine, key value.Value) value.Value {
		if !inDomain(m, key) {
			return value.None
		}
		m.bind(slot, key)
		m.spend(cost)
		return body(m)
	}
}

// constructorOf returns the function constructor whose value n has, through applications of other
// constructors, or nil. It passes each argument or LET definition on the way to visit.
func constructorOf(n *node, visit func(*node)) *node {
	switch {
	case n.op == ir.Function:
		return n
	case n.op == opShared && n.index != sharedOperand:
		visit(n)
		return constructorOf(n.args[0], visit)
	case n.op == ir.Apply:
		if f := constructorOf(n.args[0], visit); f != nil {
			return constructorOf(f.args[1], visit)
		}
	}
	return nil
}

func (n *node) constructor() *node { return constructorOf(n, func(*node) {}) }

// nestedRule applies the result of the application n.
func (g *generator) nestedRule(n *node) applyCode {
	bindKey, apply := g.keyBinding(n), g.applier(n.args[0].constructor().args[1])
	code := applyCode(func(m *Machine, key value.Value) value.Value {
		bindKey(m)
		return apply(m, key)
	})
	constructorOf(n.args[0], func(shared *node) {
		if g.isCached(shared) {
			code = selected(g.kept(shared).isValid, g.valueApplier(n), code)
		}
	})
	return code
}

// keyBinding returns code that binds x to k for the node [x \in S |-> e][k]. If the
// constructor is the result of other applications, the code also binds their keys.
func (g *generator) keyBinding(n *node) func(*Machine) {
	f := n.args[0].constructor()
	key, inDomain, outer := g.value(n.args[1]), g.member(f.args[0]), g.keyBindings(n.args[0])
	return func(m *Machine) {
		x := key(m) // The key comes first, because it may apply the same constructors.
		for _, bind := range outer {
			bind(m)
		}
		if !inDomain(m, x) {
			m.failDomain(n, x)
		}
		m.bind(f.slots[0].index, x)
	}
}

// keyBindings returns the bindings that lead from n to its constructor.
func (g *generator) keyBindings(n *node) []func(*Machine) {
	switch n.op {
	case opShared:
		return g.keyBindings(n.args[0])
	case ir.Apply:
		return slices.Insert(g.keyBindings(n.args[0].constructor().args[1]), 0, g.keyBinding(n))
	}
	return nil
}

func (g *generator) domain(n *node) valueCode {
	general, f := g.unary(n, (*value.Heap).Domain), n.args[0]
	for f.op == ir.Except {
		f = f.args[0]
	}
	if f.op != ir.Function {
		return general
	}
	domain := g.value(f.args[0])
	if body := f.args[1]; body.op == opCall && body.proc.def.Function {
		return domain // TLC does not evaluate a recursive function in advance.
	}
	return func(m *Machine) value.Value {
		if set := domain(m); m.heap.Kind(set) == value.KindSymbolic {
			return set
		}
		return general(m)
	}
}

// An update is one clause of an EXCEPT.
type update struct {
	node        *node
	path        []valueCode
	replacement valueCode
}

func (g *generator) update(n *node) *update {
	return &update{n, transform(n.args[2:], g.value), g.value(n.args[1])}
}

func (g *generator) except(n *node) valueCode {
	function, u := g.value(n.args[0]), g.update(n)
	return func(m *Machine) value.Value { return u.apply(m, function(m), u.path) }
}

func (u *update) apply(m *Machine, f value.Value, path []valueCode) value.Value {
	if len(path) == 0 {
		return u.replacement(m)
	}
	key := path[0](m)
	i := m.at(u.node).Index(f, key)
	if i < 0 {
		for _, rest := range path[1:] {
			rest(m)
		}
		m.warn(u.node, func() string {
			return "EXCEPT names an element outside the domain of the function, so it changes nothing" + m.heap.TypeNote(key, m.heap.DomainID(f))
		})
		return f
	}
	return m.heap.With(f, i, u.apply(m, m.heap.Items(f)[i], path[1:]))
}
