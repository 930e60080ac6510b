package eval

// This file simplifies the operators on a sequence that is split into its length and its items.
// The rule for rewrites in shape.go applies. The fields of an item beyond the length hold None,
// so reading one fails as the application of the sequence would.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

const (
	nativeAppend = "Sequences!Append"
	nativeHead   = "Sequences!Head"
	nativeTail   = "Sequences!Tail"
)

// itemsExist is the index of an opParts that lists items of a Sequence where its length says that they exist.
// It keeps that node apart from a list of the same items that can fail.
const itemsExist = 1

// isLength reports whether n is the field that holds the length of a Sequence.
func (n *node) isLength() bool { return n.op == ir.Var && n.shape != nil && n.shape.Longest > 0 }

// isSelected reports whether n lists the items of a Sequence whose length is known.
func (n *node) isSelected() bool { return n.op == opParts && n.index == itemsExist }

// simplifySequence is simplify for the operators on sequences.
func (l *lowerer) simplifySequence(s scope, n *node) *node {
	if len(n.args) == 0 {
		return nil
	}
	a, b := n.args[0], n.args[len(n.args)-1]
	switch {
	case n.op == opSequence && a.op == opConst: // The length has been selected, so these items exist.
		return l.tupleOf(s, n.args[1:][:a.val.SmallInt()], true)
	case n.isNative(nativeRange) && a.is(l.heap.Int(1)) && b.isLength() && !b.isVolatile():
		return l.indices(s, b)
	case n.isNative(nativeLen) && a.op == ir.Apply:
		return l.lengthAt(s, a.args[0], a.args[1])
	case a.op == opSequence:
		return l.simplifySplit(s, n)
	case a.isSelected() && !a.isVolatile():
		return l.simplifySelected(s, n)
	}
	return nil
}

// indices returns 1..length as a set with a condition for each element, over which a quantifier is unrolled.
func (l *lowerer) indices(s scope, length *node) *node {
	conditions := make([]*node, length.shape.Longest)
	for i := range conditions {
		conditions[i] = l.add(s, node{op: ir.Builtin, text: nativeAtMost, args: []*node{l.constant(s, l.heap.Int(i+1)), length}})
	}
	return l.add(s, node{op: opMembers, val: l.oneTo(len(conditions)), args: conditions})
}

// lengthAt simplifies Len(f[key]) for a function of split sequences, so that it reads only their lengths.
func (l *lowerer) lengthAt(s scope, f, key *node) *node {
	if f.op != opParts || f.shape == nil || slices.ContainsFunc(f.args, func(part *node) bool { return part.op != opSequence }) {
		return nil
	}
	lengths := transform(f.args, func(part *node) *node { return part.args[0] })
	return l.operation(s, ir.Apply, l.add(s, node{op: opParts, val: f.val, args: lengths}), key)
}

// simplifySplit simplifies an operation whose first operand is an opSequence.
func (l *lowerer) simplifySplit(s scope, n *node) *node {
	sequence := n.args[0]
	length := sequence.args[0]
	switch {
	case n.isNative(nativeLen):
		return length
	case n.op == ir.Domain:
		return l.add(s, node{op: ir.Builtin, text: nativeRange, args: []*node{l.constant(s, l.heap.Int(1)), length}})
	case n.isNative(nativeHead):
		return sequence.args[1]
	case n.op == ir.Eq && n.args[1].is(value.EmptyTuple) && !sequence.isVolatile():
		return l.operation(s, ir.Eq, length, l.constant(s, l.heap.Int(0)))
	}
	return nil
}

// simplifySelected simplifies an operation whose first operand lists items that exist.
func (l *lowerer) simplifySelected(s scope, n *node) *node {
	items := n.args[0].args
	switch {
	case n.isNative(nativeLen):
		return l.constant(s, l.heap.Int(len(items)))
	case n.isNative(nativeTail):
		return l.tupleOf(s, items[1:], true)
	case n.isNative(nativeAppend) && !n.args[1].infiniteSet && !n.args[1].infiniteFunction:
		return l.tupleOf(s, slices.Concat(items, n.args[1:]), n.args[1].total)
	}
	return nil
}

func (l *lowerer) oneTo(n int) value.Value { return l.heap.Intern(l.heap.Range(1, n)) }

// tupleOf returns the tuple of items. If exist is set, their evaluation cannot fail.
func (l *lowerer) tupleOf(s scope, items []*node, exist bool) *node {
	if len(items) == 0 {
		return l.constant(s, value.EmptyTuple)
	}
	tuple := node{op: opParts, val: l.oneTo(len(items)), args: items}
	if exist {
		tuple.index, tuple.total = itemsExist, true
	}
	return l.add(s, tuple)
}

// Items returns the items of t, if it is a tuple of a known length. Together they fail wherever t does.
func (sp *Specializer) Items(t *Term) (_ []*Term, known bool) {
	items := sp.l.itemsOf((*node)(t))
	return terms(items), items != nil
}

func (l *lowerer) itemsOf(n *node) []*node {
	switch {
	case n.op == ir.Tuple, n.op == opParts && n.val == l.oneTo(len(n.args)):
		return n.args
	case n.op == ir.Except && n.args[2].op == opConst && n.args[2].val.IsSmallInt():
		return l.itemsOfExcept(n)
	case n.op == ir.Function && n.args[0].op == opConst && !n.args[1].infiniteSet && !n.args[1].infiniteFunction:
		return l.itemsOfFunction(n)
	}
	return nil
}

// itemsOfExcept is itemsOf for an Except whose path starts with a constant index.
func (l *lowerer) itemsOfExcept(n *node) []*node {
	items, i, changed := slices.Clone(l.itemsOf(n.args[0])), n.args[2].val.SmallInt()-1, n.args[1]
	if i < 0 || i >= len(items) || !n.args[0].total && !items[i].total { // The replaced item must not hide an error.
		return nil
	}
	if rest := n.args[3:]; len(rest) > 0 {
		changed = l.operation(n.scope, ir.Except, append([]*node{items[i], changed}, rest...)...)
	}
	items[i] = changed
	return items
}

// itemsOfFunction is itemsOf for a function constructor with a constant domain.
func (l *lowerer) itemsOfFunction(n *node) []*node {
	keys := l.listed(n.scope, n.args[0])
	if !l.isExplicit(keys) {
		return nil
	}
	indices := l.heap.Items(keys.val)
	if len(indices) == 0 || len(indices) > maxSplitSet || keys.val != l.oneTo(len(indices)) {
		return nil
	}
	return transform(indices, func(i value.Value) *node { return l.replace(n.args[1], n.slots[0], l.constant(n.scope, i)) })
}

// sequenceValue generates an opSequence.
func (g *generator) sequenceValue(n *node) valueCode {
	length, components := g.value(n.args[0]), transform(n.args[1:], g.value)
	return func(m *Machine) value.Value {
		tuple, items := m.heap.NewTuple(length(m).SmallInt())
		for i := range items {
			items[i] = components[i](m)
		}
		return tuple
	}
}
