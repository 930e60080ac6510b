package eval

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// maxCopies limits how often unrolled quantifiers repeat an expression.
const maxCopies = 16

// binder lowers a quantifier, CHOOSE or set comprehension to nested nodes with
// one bound each. The first bound is innermost, because it varies fastest in TLC.
func (l *lowerer) binder(e *ir.Expr, s scope, body func(scope) *node) *node {
	if e.Bounds[0].Set == nil {
		return l.failure(s, source.Evaluation, `a quantifier or CHOOSE can be evaluated only with a bound of the form x \in S`)
	}
	return l.nest(e, s, l.boundSets(e, s), body)
}

func (l *lowerer) boundSets(e *ir.Expr, s scope) []*node {
	return transform(e.Bounds, func(b ir.Bound) *node { return l.shared(s, s.entry, l.lower(b.Set, s)) })
}

func (l *lowerer) nest(e *ir.Expr, s scope, sets []*node, body func(scope) *node) *node {
	if len(sets) == 0 {
		return body(s)
	}
	last := len(sets) - 1
	instance := func(s scope, element *node) *node {
		return l.bind(s, e, last, element, func(s scope) *node { return l.nest(e, s, sets[:last], body) })
	}
	if elements := l.unrollable(e.Op, s, sets[last]); len(elements) > 0 {
		s.copies *= len(elements)
		parts := transform(elements, func(v value.Value) *node { return instance(s, l.constant(s, v)) })
		if e.Op == ir.Exists {
			return l.or(s, parts...)
		}
		return l.junction(s, node{op: ir.And, args: parts, unrolled: true})
	}
	quantifier := e.Op == ir.Exists || e.Op == ir.Forall
	if l.splitting != nil && quantifier {
		if n := l.quantifyMembers(e.Op, s, sets, instance); n != nil {
			return n
		}
	}
	slot := l.slot(s)
	loop := node{op: e.Op, slots: []*node{slot}, args: append([]*node{sets[last], instance(s, slot)}, sets[:last]...)}
	if l.splitting != nil && !quantifier && last == 0 {
		return l.overMembers(s, loop, instance)
	}
	return l.hoist(s, l.add(s, loop))
}

// unrollable returns the elements of set if a binder over it should be unrolled.
func (l *lowerer) unrollable(op ir.Op, s scope, set *node) []value.Value {
	var elements []value.Value
	switch {
	case !l.optimize || op != ir.Exists && op != ir.Forall:
		return nil
	case l.isExplicit(set):
		elements = l.heap.Items(set.val)
	case l.splitting != nil && op == ir.Exists && set.op == opConst && l.heap.PowerSetBase(set.val) != value.None && l.heap.Size(set.val) <= maxSplitSet:
		if set = l.listed(s, set); l.isExplicit(set) { // A quantifier takes the subsets in ascending order.
			elements = l.heap.Items(set.val)
		}
	}
	if copies := len(elements) * s.copies; copies <= maxCopies && l.lowered <= unrollBudget ||
		l.splitting != nil && len(elements) <= maxSplitSet && copies <= maxSplitCopies && l.lowered <= splitBudget {
		return elements
	}
	return nil
}

func (l *lowerer) isExplicit(set *node) bool {
	return set.op == opConst && l.heap.Kind(set.val) == value.KindSet
}

// bind lowers body in a scope in which the pattern of one bound of e matches element.
func (l *lowerer) bind(s scope, e *ir.Expr, bound int, element *node, body func(scope) *node) *node {
	b := e.Bounds[bound]
	if !b.Tuple {
		return body(s.with(b.Params[0], l.valueArgument(s, element)))
	}
	inner := s
	for i, p := range b.Params {
		inner = inner.with(p, l.valueArgument(s, l.component(s, element, i)))
	}
	matches := node{op: opIsTuple, index: len(b.Params), args: []*node{element}}
	if e.Op == ir.SetFilter { // As in TLC, only a filter skips a tuple of another length.
		matches.op = opHasLength
	}
	return l.conditional(s, l.add(s, matches),
		func() *node { return body(inner) },
		func() *node { return l.constant(s, value.False) })
}

func (l *lowerer) component(s scope, tuple *node, i int) *node {
	return l.operation(s, ir.Apply, tuple, l.constant(s, l.heap.Int(i+1)))
}

// function lowers a function constructor. With several bounds, a key is a tuple.
func (l *lowerer) function(e *ir.Expr, s scope, body func(key *node) *node) *node {
	sets := l.boundSets(e, s)
	domain := sets[0]
	if len(sets) > 1 {
		domain = l.operation(s, ir.Product, sets...)
	}
	if l.splitting != nil {
		domain = l.listed(s, domain)
	}
	key := l.slot(s)
	// A function on a large domain is usually applied to few of its elements.
	const maxFoldedDomain = 1 << 10
	large := domain.op == opConst && l.heap.Size(domain.val) > maxFoldedDomain
	n := node{op: ir.Function, slots: []*node{key}, args: []*node{domain, body(key)}, unfoldable: large}
	if l.splitting != nil && l.isExplicit(domain) && domain.val.Canonical() {
		bodies := map[*node]*node{}
		n.at = func(key *node) *node {
			if bodies[key] == nil {
				bodies[key] = body(key)
			}
			return bodies[key]
		}
	}
	return l.add(s, n)
}

// functionBody lowers the value of the function constructor e at key.
func (l *lowerer) functionBody(e *ir.Expr, s scope, key *node) *node {
	var bindFrom func(i int, s scope) *node
	bindFrom = func(i int, s scope) *node {
		if i == len(e.Bounds) {
			return l.lower(e.Args[0], s)
		}
		element := key
		if len(e.Bounds) > 1 {
			element = l.component(s, key, i)
		}
		return l.bind(s, e, i, element, func(s scope) *node { return bindFrom(i+1, s) })
	}
	return bindFrom(0, s)
}
