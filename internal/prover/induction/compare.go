package induction

// This file compares terms. TLC refuses to compare values of different types, so a
// comparison raises a doubt wherever it may meet such a pair.

import (
	"slices"

	"mc/internal/tla/value"
)

// equal returns a = b. Its result is right even where it raises a doubt for a type.
func (e *encoder) equal(a, b *term) bit {
	a, b = e.settle(a), e.settle(b)
	if a == b {
		return yes
	}
	if a.isConstant() && b.isConstant() && !(a.reorders && b.reorders) {
		e.raise(bitOf(!e.heap.Comparable(a.constant, b.constant)))
		return no
	}
	if a.id > b.id {
		a, b = b, a
	}
	p, known := e.equalities[[2]*term{a, b}]
	if !known {
		p.doubt = e.capture(func() { p.holds = e.compare(a, b) })
		e.equalities[[2]*term{a, b}] = p
	}
	e.doubt = e.or(e.doubt, p.doubt)
	return p.holds
}

// same is like equal for terms without rules, but values of different types are just unequal.
func (e *encoder) same(a, b *term) (result bit) {
	e.capture(func() { result = e.equal(a, b) })
	return result
}

func (e *encoder) compare(a, b *term) (result bit) {
	e.spend()
	for _, x := range e.classesOf(a) {
		for _, y := range e.classesOf(b) {
			if !e.heap.Comparable(x.constant, y.constant) {
				e.raise(e.and(x.when, y.when))
			}
		}
	}
	for _, x := range a.atoms {
		result = e.or(result, e.and(x.when, e.find(b.atoms, x.term)))
	}
	sets := e.both(e.and(a.isSet, b.isSet), func() bit { return e.and(e.allIn(a.elements, b), e.allIn(b.elements, a)) })
	functions := e.both(e.and(a.isFunction, b.isFunction), func() bit { return e.compareFunctions(a, b) })
	return e.or(result, e.or(sets, functions))
}

// compareFunctions follows TLC, which compares the sizes, the domains and then the values in order.
func (e *encoder) compareFunctions(f, g *term) (result bit) {
	if doubt := e.capture(func() { result = e.equal(e.keys(f), e.keys(g)) }); doubt != no {
		e.raise(e.and(doubt, e.same(e.cardinality(e.keys(f)), e.cardinality(e.keys(g)))))
	}
	sameKeys, ordered := result, !slices.ContainsFunc(f.entries, func(x entry) bool { return x.key.moves })
	for _, x := range f.entries {
		y, reached := e.entryOf(g, x.key), sameKeys
		if ordered {
			reached = result
		}
		if y.when != no {
			equal := yes
			e.under(e.and(reached, x.when), func() { equal = e.equal(x.term, y.term) })
			result = e.and(result, e.implies(x.when, equal))
		}
	}
	return result
}

// classesOf returns one constant for each type that t can have.
func (e *encoder) classesOf(t *term) []option {
	if t.classes != nil {
		return t.classes
	}
	h := e.heap
	for _, atom := range t.atoms {
		i := slices.IndexFunc(t.classes, func(c option) bool {
			return h.Kind(c.constant) == h.Kind(atom.constant) && c.irregular == atom.irregular && h.Comparable(c.constant, atom.constant)
		})
		if i < 0 {
			t.classes = append(t.classes, atom)
		} else {
			t.classes[i].when = e.or(t.classes[i].when, atom.when)
		}
	}
	if t.isSet != no {
		t.classes = append(t.classes, option{t.isSet, e.constant(value.EmptySet)})
	}
	if t.isFunction != no {
		t.classes = append(t.classes, option{t.isFunction, e.constant(value.EmptyTuple)})
	}
	if len(t.classes) == 1 {
		t.classes[0].when = yes
	}
	return t.classes
}

// isOfKind returns whether t is an atom of the given kind.
func (e *encoder) isOfKind(t *term, kind value.Kind) (result bit) {
	for _, c := range e.classesOf(t) {
		if e.heap.Kind(c.constant) == kind {
			result = e.or(result, c.when)
		}
	}
	return result
}

// admit returns rightType. As in TLC's membership tests, a wrong type is an error unless t is an untyped model value.
func (e *encoder) admit(t *term, rightType bit) bit {
	wrong := rightType.not()
	for _, c := range e.classesOf(t) {
		if e.heap.IsUntypedModel(c.constant) {
			wrong = e.and(wrong, c.when.not())
		}
	}
	e.raise(wrong)
	return rightType
}

// search returns the index at which a constant is or belongs among gathered options.
func (e *encoder) search(options []option, x *term) (int, bool) {
	return slices.BinarySearchFunc(options, x, func(o option, x *term) int { return e.order(o.term, x) })
}

// find returns the condition of a constant among gathered options.
func (e *encoder) find(options []option, x *term) bit {
	if i, found := e.search(options, x); found {
		return options[i].when
	}
	return no
}

// isUniform reports whether the possible elements of a listed set are constants that are
// comparable with each other. TLC's order is lexicographic, and sorts each position by type.
// So if each constant is comparable with its neighbors, then all pairs are comparable.
// That argument fails for irregular constants.
func (e *encoder) isUniform(s *term) bool {
	if s.uniform == nil {
		uniform := true
		for i, x := range s.elements {
			uniform = uniform && x.isConstant() && !x.irregular && (i == 0 || e.heap.Comparable(s.elements[i-1].constant, x.constant))
		}
		s.uniform = &uniform
	}
	return *s.uniform
}

// checkElements raises a doubt where two elements of a listed set are not comparable.
func (e *encoder) checkElements(s *term) {
	if e.isUniform(s) {
		return
	}
	for i, x := range s.elements {
		for _, y := range s.elements[:i] {
			e.spend()
			if doubt := e.capture(func() { e.equal(x.term, y.term) }); doubt != no {
				e.raise(e.and(doubt, e.and(x.when, y.when)))
			}
		}
	}
}

// isElement returns whether a term without rules is an element of a listed set.
func (e *encoder) isElement(x, s *term) (result bit) {
	if !x.isConstant() && x.isSet == no && x.isFunction == no && e.isUniform(s) {
		all := len(x.atoms) > 0
		for _, atom := range x.atoms {
			var found bit
			if doubt := e.capture(func() { found = e.isElement(atom.term, s) }); doubt != no {
				e.raise(e.and(atom.when, doubt))
			}
			result, all = e.or(result, e.and(atom.when, found)), all && found == yes
		}
		return e.or(result, bitOf(all))
	}
	if x.isConstant() && !x.irregular && e.isUniform(s) {
		i, found := e.search(s.elements, x)
		if found {
			return s.elements[i].when
		}
		neighbors := s.elements[max(i-1, 0):min(i+1, len(s.elements))]
		if !slices.ContainsFunc(neighbors, func(y option) bool { return !e.heap.Comparable(x.constant, y.constant) }) {
			return no
		}
	}
	for _, y := range s.elements {
		var equal bit
		if doubt := e.capture(func() { equal = e.equal(x, y.term) }); doubt != no {
			e.raise(e.and(y.when, doubt))
		}
		result = e.or(result, e.and(y.when, equal))
	}
	return result
}
