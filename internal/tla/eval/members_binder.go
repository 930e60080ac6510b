package eval

// This file unrolls the binders over sets whose possible elements are known; see members.go.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// An instantiator lowers the body of a binder for one element.
type instantiator func(s scope, element *node) *node

// instances returns the members of a set and a body for each, or nil if they are unknown or too many.
func (l *lowerer) instances(s scope, set *node, instance instantiator) ([]member, []*node) {
	list, _ := l.asMembers(s, set)
	list = slices.DeleteFunc(slices.Clone(list), func(m member) bool { return m.condition.is(value.False) })
	if s.copies *= len(list); len(list) == 0 || l.lowered > splitBudget || s.copies > maxSplitCopies {
		return nil, nil
	}
	return list, transform(list, func(m member) *node { return instance(s, l.constant(s, m.element)) })
}

// quantifyMembers unrolls \E or \A over the last of the sets of its bounds. It returns nil if it cannot.
func (l *lowerer) quantifyMembers(op ir.Op, s scope, sets []*node, instance instantiator) *node {
	set := sets[len(sets)-1]
	others := slices.DeleteFunc(slices.Clone(sets[:len(sets)-1]), func(n *node) bool { return l.isExplicit(n) || l.hasMembers(s, n) })
	if set.op == opConst || len(others) > 0 && (op != ir.Exists || slices.ContainsFunc(sets, (*node).isVolatile)) {
		return nil
	}
	list, bodies := l.instances(s, set, instance)
	if list == nil {
		return nil
	}
	var parts []*node
	for i, m := range list {
		if op == ir.Forall {
			parts = append(parts, l.implies(s, m.condition, bodies[i]))
		} else if !bodies[i].is(value.False) {
			parts = append(parts, l.and(s, l.testOf(s, m.condition, sets...), bodies[i]))
		}
	}
	if len(others) > 0 { // The other sets must be enumerable even if this one is empty.
		empty := transform(list, func(m member) *node { return l.operation(s, ir.Not, m.condition) })
		args := append([]*node{l.constant(s, value.EmptySet), l.constant(s, value.False)}, others...)
		check := l.add(s, node{op: ir.Exists, slots: []*node{l.slot(s)}, args: args})
		// The conditional keeps a filter from running the check in advance, for every state.
		parts = append(parts, l.and(s, append(empty, l.operation(s, ir.If, list[0].condition, args[1], check))...))
	}
	result := node{op: ir.Or, args: parts}
	if op == ir.Forall {
		result.op, result.index = ir.And, everyInstance
	}
	// An action takes the result apart, so the reads come first.
	return l.and(s, append(l.reading(s, nil, sets...), l.junction(s, result))...)
}

// implies returns condition => conclusion for a condition that cannot fail.
func (l *lowerer) implies(s scope, condition, conclusion *node) *node {
	switch {
	case conclusion.is(value.True):
		return conclusion
	case conclusion.is(value.False):
		return l.operation(s, ir.Not, condition)
	}
	return l.operation(s, ir.If, condition, conclusion, l.constant(s, value.True))
}

// overMembers specializes a loop that computes a value. The last two operands of the loop are its
// set and its body, and its first slot is the element.
func (l *lowerer) overMembers(s scope, loop node, instance instantiator) *node {
	last := len(loop.args) - 1
	set, body := loop.args[last-1], loop.args[last]
	// Over a constant set, instances help only if each reads a part of the fields, or has an ENABLED to compile.
	listed := set
	if len(body.paths) > 1 || body.splitEnabled {
		listed = l.listed(s, set)
	}
	if l.isExplicit(listed) && len(body.paths) <= len(l.heap.Items(listed.val)) && !body.splitEnabled {
		return l.add(s, loop)
	}
	list, bodies := l.instances(s, listed, instance)
	switch {
	case list == nil:
		return l.add(s, loop)
	case loop.isNative(nativeQuantify):
		return l.sizeOf(s, l.filter(s, set, list, bodies))
	case listed != set: // A symbolic set has its own order and membership test.
	case loop.op == ir.SetFilter:
		return l.filter(s, set, list, bodies)
	case loop.op == ir.SetMap:
		if image := l.image(s, list, bodies); image != nil {
			return l.setOf(s, image, set)
		}
	default: // CHOOSE skips the elements that it rejects, and a fold those that leave its result unchanged.
		set = l.filter(s, set, list, transform(bodies, func(n *node) *node {
			return l.constant(s, value.Bool(loop.op == ir.Choose && !n.is(value.False) || loop.op != ir.Choose && n != loop.slots[1]))
		}))
	}
	if len(list) <= maxSplitSet && len(combine(dependencies{}, bodies).paths) < len(body.paths) {
		body = bodies[0]
		for i, m := range list[1:] {
			body = l.operation(s, ir.If, l.operation(s, ir.Eq, loop.slots[0], l.constant(s, m.element)), bodies[i+1], body)
		}
	}
	loop.args = append(slices.Clone(loop.args[:last-1]), set, body)
	return l.add(s, loop)
}

// filter returns the members of a set that pass their tests.
func (l *lowerer) filter(s scope, set *node, list []member, tests []*node) *node {
	list = slices.Clone(list)
	for i, test := range tests {
		if !test.is(value.False) {
			test = l.and(s, list[i].condition, test)
		}
		list[i].condition = test
	}
	return l.setOf(s, list, set)
}

// image replaces each element of a list by its image. It returns nil unless all images are constants.
func (l *lowerer) image(s scope, list []member, images []*node) []member {
	list = slices.Clone(list)
	for i, image := range images {
		if list[i].element = image.val; image.op != opConst {
			return nil
		}
	}
	return l.gather(s, list)
}
