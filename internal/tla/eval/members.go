package eval

// This file simplifies the operators on sets whose possible elements are known, so that each
// result reads only the fields that can affect it. The rule for rewrites in shape.go applies.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// A member is a possible element of a set, with the condition under which the set has it.
// The elements of a list of members are canonical, ascending and comparable with each other.
type member struct {
	element   value.Value
	condition *node
}

// asMembers returns the members of a set, if its evaluation can fail only by reading a primed
// variable too early. The caller may drop conditions, but must keep that error; see reading.
func (l *lowerer) asMembers(s scope, set *node) ([]member, bool) {
	key := membersKey{set, s.frame}
	list, known := l.members[key]
	if !known {
		list = l.listMembers(s, set)
		l.members[key] = list
	}
	return list, list != nil || set.is(value.EmptySet)
}

type membersKey struct {
	set   *node
	frame *frame
}

func (l *lowerer) listMembers(s scope, set *node) (list []member) {
	switch {
	case set.op == opMembers && set.total:
		for i, x := range l.heap.Items(set.val) {
			list = append(list, member{x, set.args[i]})
		}
	case l.isExplicit(set) && len(l.heap.Items(set.val)) <= maxSplitSet:
		return l.gather(s, l.elementsIf(set.val, l.constant(s, value.True)))
	case set.op == ir.Union:
		a, okA := l.asMembers(s, set.args[0])
		if b, okB := l.asMembers(s, set.args[1]); okA && okB {
			return l.gather(s, slices.Concat(a, b))
		}
	case set.op == ir.Intersect, set.op == ir.Difference:
		a, b := set.args[0], set.args[1]
		if set.op == ir.Intersect && !l.hasMembers(s, a) {
			a, b = b, a
		}
		list = l.restrict(s, a, b, set.op == ir.Intersect)
		if slices.ContainsFunc(list, func(m member) bool { return !m.condition.total }) {
			return nil
		}
	case set.op == ir.BigUnion:
		sets, _ := l.asMembers(s, set.args[0])
		for _, m := range sets {
			if l.heap.Kind(m.element) != value.KindSet {
				return nil
			}
			list = append(list, l.elementsIf(m.element, m.condition)...)
		}
		return l.gather(s, list)
	}
	return list
}

func (l *lowerer) hasMembers(s scope, set *node) bool {
	_, ok := l.asMembers(s, set)
	return ok
}

// elementsIf gives each element of an explicit set the same condition.
func (l *lowerer) elementsIf(set value.Value, condition *node) []member {
	return transform(l.heap.Items(set), func(x value.Value) member { return member{x, condition} })
}

// universe returns the set of the elements of a list.
func (l *lowerer) universe(list []member) value.Value {
	return l.heap.Intern(l.heap.Set(transform(list, func(m member) value.Value { return m.element })...))
}

// gather sorts members and merges those with equal elements. It returns nil if some set of them could be an error.
func (l *lowerer) gather(s scope, list []member) (sorted []member) {
	universe, conditions := value.None, map[value.Value][]*node{}
	for _, m := range list {
		if conditions[m.element] = append(conditions[m.element], m.condition); !m.element.Canonical() {
			return nil
		}
	}
	if value.Catch(func() { universe = l.universe(list) }) != nil || l.heap.Kind(universe) != value.KindSet {
		return nil
	}
	for _, x := range l.heap.Items(universe) {
		if !l.comparable[universe] && !l.heap.ComparableWithAll(x, universe) {
			return nil
		}
		condition := l.constant(s, value.True)
		if !slices.Contains(conditions[x], condition) {
			condition = l.or(s, conditions[x]...)
		}
		sorted = append(sorted, member{x, condition})
	}
	l.comparable[universe] = true
	return sorted
}

// restrict returns the members of a whose membership in b is as wanted, or nil. Their conditions may fail.
func (l *lowerer) restrict(s scope, a, b *node, wanted bool) (list []member) {
	if b.op != opConst && !l.hasMembers(s, b) {
		return nil
	}
	candidates, _ := l.asMembers(s, a)
	for _, m := range candidates {
		in := l.operation(s, ir.In, l.constant(s, m.element), b)
		test := in
		if !wanted {
			test = l.operation(s, ir.Not, in)
		}
		switch {
		case test.is(value.False), in == m.condition && !wanted:
			m.condition = l.constant(s, value.False)
		case in != m.condition:
			m.condition = l.and(s, m.condition, test)
		}
		list = append(list, m)
	}
	return list
}

// setOf returns the node of a list that is derived from the set source, or nil if the list is empty.
func (l *lowerer) setOf(s scope, list []member, source *node) *node {
	if len(list) == 0 {
		return nil
	}
	kept := slices.DeleteFunc(slices.Clone(list), func(m member) bool { return m.condition.is(value.False) })
	if len(kept) == 0 {
		kept = list[:1]
	}
	conditions := transform(kept, func(m member) *node { return m.condition })
	if reads := l.reading(s, conditions, source); reads != nil {
		conditions[0] = l.and(s, append(reads, conditions[0])...)
	}
	return l.add(s, node{op: opMembers, val: l.universe(kept), args: conditions})
}

// reading returns a true predicate for each primed split set that the sources read and the kept nodes
// do not. The compiler rejects a term that mentions a primed variable before its assignment.
func (l *lowerer) reading(s scope, kept []*node, sources ...*node) (reads []*node) {
	if !slices.ContainsFunc(sources, (*node).isVolatile) {
		return nil
	}
	seen := map[*Shape]bool{}
	for i, n := range slices.Concat(kept, sources) {
		for _, bit := range n.paths {
			if bit.memberOf == nil || !bit.isVolatile() || seen[bit.memberOf] {
				continue
			}
			if seen[bit.memberOf] = true; i >= len(kept) {
				reads = append(reads, l.operation(s, ir.Not, l.and(s, bit, l.constant(s, value.False))))
			}
		}
	}
	return reads
}

// testOf returns a predicate that is derived from some sets, in a form that no action takes apart.
func (l *lowerer) testOf(s scope, test *node, sources ...*node) *node {
	if test = l.and(s, append(l.reading(s, []*node{test}, sources...), test)...); test.op != ir.And && test.op != ir.Or {
		return test
	}
	return l.operation(s, ir.Not, l.operation(s, ir.Not, test))
}

// simplifySet is simplify for the operators on sets.
func (l *lowerer) simplifySet(s scope, n *node) *node {
	if !slices.ContainsFunc(n.args, func(a *node) bool { return len(a.paths) > 0 && a.paths[0].memberOf != nil }) {
		return nil
	}
	a, b := n.args[0], n.args[len(n.args)-1]
	isNext := func(set *node) bool { return set.shape != nil && set.isVolatile() } // It may be assigned.
	switch {
	case n.op == ir.In && a.op == opConst:
		if list, ok := l.asMembers(s, b); ok {
			return l.hasElement(s, list, a.val, b)
		}
	case n.op == ir.In && b.op == opConst && !isNext(a) && l.heap.PowerSetBase(b.val) != value.None:
		return l.includes(s, l.constant(s, l.heap.PowerSetBase(b.val)), a)
	case n.op == ir.SubsetEq && !isNext(a):
		return l.includes(s, b, a)
	case n.op == ir.Eq && !isNext(a) && !isNext(b) && l.hasMembers(s, a) && l.hasMembers(s, b):
		if test := l.and(s, l.includes(s, a, b), l.includes(s, b, a)); test.total {
			return l.testOf(s, test, a, b)
		}
	// Other operations remain until their result is used, because S \ {x} is cheaper to assign than a list.
	case n.op == ir.BigUnion, n.op == ir.Intersect && a.shape != nil && b.op == opConst,
		(n.op == ir.Intersect || n.op == ir.Difference) && a.op == opConst && b.shape != nil:
		return l.setOf(s, l.listMembers(s, n), &node{dependencies: combine(dependencies{}, n.args)})
	case n.isNative(nativeCardinality) && a.op != opMembers:
		list, _ := l.asMembers(s, a)
		return l.sizeOf(s, l.setOf(s, list, a))
	case n.isNative(nativeCopiesIn) && a.op == opConst && b.isNative(nativeBagOfAll) && b.args[0].isNative(nativeSetToBag):
		return l.sizeOf(s, l.preimage(s, b.args[0].args[0], a.val, func(x *node) *node { return l.replace(b.args[1], b.slots[0], x) }))
	}
	return nil
}

// hasElement simplifies x \in set, given the members of the set.
func (l *lowerer) hasElement(s scope, list []member, x value.Value, set *node) *node {
	if i := slices.IndexFunc(list, func(m member) bool { return m.element == x }); i >= 0 {
		return l.testOf(s, list[i].condition, set)
	}
	if !x.Canonical() || slices.ContainsFunc(list, func(m member) bool { return !l.heap.Comparable(x, m.element) }) {
		return nil
	}
	return l.testOf(s, l.constant(s, value.False), set)
}

// includes simplifies part \subseteq whole.
func (l *lowerer) includes(s scope, whole, part *node) *node {
	if !l.hasMembers(s, part) || whole.op != opConst && !l.hasMembers(s, whole) {
		return nil
	}
	tests := transform(l.restrict(s, part, whole, false), func(m member) *node { return l.operation(s, ir.Not, m.condition) })
	return l.testOf(s, l.and(s, tests...), whole, part)
}

// sizeOf returns Cardinality(set), or nil if set is nil.
func (l *lowerer) sizeOf(s scope, set *node) *node {
	if set == nil {
		return nil
	}
	return l.add(s, node{op: ir.Builtin, text: nativeCardinality, args: []*node{set}})
}

// preimage returns the elements of a set that f maps to y, or nil.
func (l *lowerer) preimage(s scope, set *node, y value.Value, f func(*node) *node) *node {
	list, images := l.instances(s, set, func(_ scope, x *node) *node { return f(x) })
	if image := l.image(s, list, images); image == nil || l.hasElement(s, image, y, set) == nil {
		return nil
	}
	return l.filter(s, set, list, transform(images, func(n *node) *node { return l.constant(s, value.Bool(n.is(y))) }))
}
