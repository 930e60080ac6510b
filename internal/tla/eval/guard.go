package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// guard generates a conjunct of an action that has no primes, outside ENABLED.
func (g *generator) guard(n *node, p position) testCode {
	strict := g.lowerer.guard(n)
	if strict == n || !p.mayBeComplete() {
		return g.test(strict)
	}
	ordinary, asAction := g.test(n), g.test(strict)
	return func(m *Machine) bool {
		if m.isComplete() {
			return ordinary(m)
		}
		return asAction(m)
	}
}

// guard returns a predicate that has the value of n and raises the errors that
// TLC raises for n in an action. There, TLC evaluates every disjunct and every
// instance of \E, even after a true one.
func (l *lowerer) guard(n *node) *node {
	if known := l.guards[n]; known != nil {
		return known
	}
	if n.op == opProbe {
		return l.guard(n.args[0])
	}
	if n.op == opCalled {
		return l.inBothOrders(n.args[0])
	}
	strict := node{op: n.op, args: slices.Clone(n.args), slots: n.slots}
	switch n.op {
	case ir.And:
		strict.args = n.conjuncts()
	case ir.Or, ir.Exists, ir.Forall:
		strict.asAction = true
	case opCall:
		l.guards[n] = l.callAs(n, false)
		return l.guards[n]
	}
	result, operands := n, strict.guardOperands()
	if n.op == ir.And && n.index == everyInstance { // The order depends on the state, so every instance is evaluated.
		not := func(a *node) *node { return l.operation(n.scope, ir.Not, a) }
		strict = node{op: ir.Or, asAction: true, args: transform(n.args, func(a *node) *node { return not(l.guard(a)) })}
		result = not(l.add(n.scope, strict))
	} else if n.shared == nil { // TLC evaluates a constant definition in advance.
		for i, a := range operands {
			operands[i] = l.guard(a)
		}
		if strict.asAction || !slices.Equal(strict.args, n.args) {
			strict.uses, strict.hoisted = n.uses, n.hoisted
			result = l.substitute(n.scope, strict)
		}
	}
	l.guards[n] = result
	return result
}

// guardOperands returns the operands of n that are guards if n is one.
func (n *node) guardOperands() []*node {
	switch n.op {
	case ir.And, ir.Or, opOuter, opProbe:
		return n.args
	case ir.Exists, ir.Forall:
		return n.args[1:2]
	case ir.If:
		return n.args[1:]
	}
	return nil
}

// callAs returns the call n with a body that is a guard, or a guard within ENABLED.
func (l *lowerer) callAs(n *node, enabled bool) *node {
	if n.shared != nil || !n.proc.body.hasChoice && !n.proc.body.hasUniversal {
		return n
	}
	cached, convert := &n.proc.asGuard, l.guard
	if enabled {
		cached, convert = &n.proc.inEnabled, l.witness
	}
	if *cached == nil {
		p := *n.proc
		*cached = &p // The body refers to it.
		p.body = convert(p.body)
		p.maxDepth = min(p.maxDepth, maxStackHeight/p.body.height)
	}
	return l.substitute(n.scope, node{op: opCall, proc: *cached, args: n.args, dependencies: n.proc.dependencies,
		unfoldable: n.unfoldable, uses: n.uses, hoisted: n.hoisted})
}

// inBothOrders returns a predicate that has the value of n, and the errors of both n and its guard.
func (l *lowerer) inBothOrders(n *node) *node {
	return l.add(n.scope, node{op: ir.Or, asAction: true, args: []*node{l.guard(n), n}})
}

// failsAsGuard reports whether a constant that has a value may still fail in the order of an action.
func (l *lowerer) failsAsGuard(n *node) bool {
	if n.op != opCalled && n.op != opCall && !slices.ContainsFunc(n.guardOperands(), func(a *node) bool { return a.op != opConst }) {
		return false
	}
	// The guards are not kept, because n may yet become a constant definition.
	defer func(kept map[*node]*node) { l.guards = kept }(l.guards)
	l.guards = map[*node]*node{}
	strict := l.guard(n)
	return strict != n && l.valueOf(strict) == value.None
}

// regroup returns the conjunction of some operands of an existing conjunction.
func (l *lowerer) regroup(s scope, operands []*node) *node {
	return l.substitute(s, node{op: ir.And, args: operands})
}

// substitute creates a node that replaces a user of its operands.
func (l *lowerer) substitute(s scope, n node) *node {
	for _, a := range n.args {
		a.uses--
	}
	return l.create(s, n)
}
