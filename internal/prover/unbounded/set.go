package unbounded

// This file builds sets and quantifies over them.

import (
	"slices"

	"mc/internal/prover/logic"
)

const (
	maxListed   = 64 // the size up to which an interval or a product lists its elements
	maxSelected = 16 // the size up to which a choice from an interval selects among constants
)

// A set has its listed elements, and whatever its generators can produce.
type set struct {
	elements   []option // they may be equal
	generators []generator
	has        func(*value) *term
	// finite is set if the set is expected to be finite. No result relies on it; see hasFinitelyMany.
	finite bool

	// The other fields are optional.
	choice generator    // produces each element more cheaply than a selection from the list
	size   func() *term // the number of elements
	upTo   *term        // the set is 1..upTo, and upTo is not negative
}

// A generator uses unknowns to produce a value, and the condition that it is an element.
type generator func(supply) option

func (s *set) isListed() bool { return len(s.generators) == 0 }

func (t *translator) listed(elements ...option) *set {
	s := &set{finite: true}
	for _, x := range elements {
		t.Spend(1 + len(s.elements)/16)
		if i := slices.IndexFunc(s.elements, func(o option) bool { return o.value == x.value }); i >= 0 {
			s.elements[i].when = t.Or(s.elements[i].when, x.when)
		} else if x.when != t.False {
			s.elements = append(s.elements, x)
		}
	}
	s.has = func(x *value) *term { return t.some(s, func(y *value) *term { return t.equal(x, y) }) }
	return s
}

func (t *translator) enumeration(values ...*value) *set {
	return t.listed(logic.Map(values, t.always)...)
}

// hasOnlyConstants reports whether s lists scalar constants, which are then distinct.
func (t *translator) hasOnlyConstants(s *set) bool {
	return s.isListed() && !slices.ContainsFunc(s.elements, func(x option) bool { return t.constant(x.value) == nil })
}

// integers returns the set of the integers that pass a test.
func (t *translator) integers(test func(*term) *term) *set {
	return &set{
		has: func(x *value) *term { return t.And(t.admit(x, x.is[intKind]), test(x.scalar[intKind])) },
		generators: []generator{func(from supply) option {
			n := t.unknown(from, logic.Int)
			return option{test(n), t.scalar(n)}
		}},
	}
}

func (t *translator) atLeastZero(n *term) *term { return t.If(t.AtMost(t.Zero, n), n, t.Zero) }

func (t *translator) interval(low, high *term) *set {
	s := t.integers(func(n *term) *term { return t.Between(low, n, high) })
	s.finite, s.size = true, func() *term { return t.atLeastZero(t.Add(t.Subtract(high, low), t.One)) }
	if low == t.One {
		s.upTo = t.atLeastZero(high)
	}
	first, _, hasFirst := t.Range(low)
	_, last, hasLast := t.Range(high)
	if hasFirst && hasLast && last-first < maxListed {
		for n := first; n <= last; n++ {
			s.elements = append(s.elements, option{t.Between(low, t.Number(n), high), t.scalar(t.Number(n))})
		}
		if len(s.elements) > maxSelected {
			s.choice = s.generators[0]
		}
		s.generators = nil
	}
	return s
}

// domain returns an arbitrary finite, nonempty set of new model values.
func (t *translator) domain(sort logic.Sort) *set {
	return &set{
		finite:     true,
		has:        func(v *value) *term { return t.isAtom(v, func(x *term) bool { return x.Sort() == sort }) },
		generators: []generator{func(from supply) option { return t.always(t.scalar(t.unknown(from, sort))) }},
	}
}

func (t *translator) allStrings() *set {
	return &set{
		has: func(v *value) *term { return t.admit(v, t.isString(v)) },
		generators: []generator{func(supply) option {
			t.refuse("the elements of STRING")
			return option{}
		}},
	}
}

func (t *translator) union(a, b *set) *set {
	s := t.listed(slices.Concat(a.elements, b.elements)...)
	s.generators, s.finite = slices.Concat(a.generators, b.generators), a.finite && b.finite
	t.Spend(len(s.generators))
	s.has = func(x *value) *term { return t.provided(t.Not(a.has(x)), func() *term { return b.has(x) }) }
	return s
}

// bigUnion returns UNION sets.
func (t *translator) bigUnion(sets *set) *set {
	t.checkEach(sets, func(v *value) { t.asSet(v) })
	s := t.listed()
	for _, part := range sets.elements {
		s = t.union(s, t.onlyIf(part.when, part.set))
	}
	for _, g := range sets.generators {
		s.finite = false
		s.generators = append(s.generators, func(from supply) option {
			from.finite = false
			part := g(from.part("set"))
			x := t.pick(part.set, from.part("element"))
			return option{t.And(part.when, x.when), x.value}
		})
	}
	s.has = func(x *value) *term { return t.some(sets, func(part *value) *term { return part.set.has(x) }) }
	return s
}

func (t *translator) onlyIf(condition *term, s *set) *set {
	return quietly(t, func() *set { return t.filter(s, func(*value) *term { return condition }) })
}

func (t *translator) mergeSets(condition *term, a, b *set) *set {
	if a == b {
		return a
	}
	s := t.union(t.onlyIf(condition, a), t.onlyIf(t.Not(condition), b))
	if !s.isListed() {
		s.size = func() *term { return t.If(condition, t.cardinality(a), t.cardinality(b)) }
	}
	s.has = func(x *value) *term {
		inA, inB := t.False, t.False
		t.under(condition, func() { inA = a.has(x) })
		t.under(t.Not(condition), func() { inB = b.has(x) })
		return t.If(condition, inA, inB)
	}
	return s
}

// transform maps and filters a set. It raises the doubts of f for every element.
func (t *translator) transform(base *set, f func(*value) option) *set {
	step := func(x option) option {
		y := option{t.False, t.void}
		t.under(x.when, func() { y = f(x.value) })
		return option{t.And(x.when, y.when), y.value}
	}
	s := t.listed(logic.Map(base.elements, step)...)
	s.finite = base.finite
	for _, g := range base.generators {
		s.generators = append(s.generators, func(from supply) option { return step(g(from)) })
	}
	t.checkEach(&set{generators: base.generators}, func(x *value) { f(x) })
	return s
}

// filter returns {x \in base : keep(x)}.
func (t *translator) filter(base *set, keep func(*value) *term) *set {
	s := t.transform(base, func(x *value) option { return option{keep(x), x} })
	if !s.isListed() {
		test := closure(t, keep)
		s.has = func(x *value) *term { return t.both(base.has(x), func() *term { return test(x) }) }
	}
	return s
}

// image returns {f(x) : x \in base}.
func (t *translator) image(base *set, f func(*value) *value) *set {
	s := t.transform(base, func(x *value) option { return t.always(f(x)) })
	for i, g := range s.generators {
		s.generators[i] = func(from supply) option {
			from.finite = false // An infinite set can have a finite result.
			return g(from)
		}
	}
	return s
}

// hasFinitelyMany returns whether s is finite. It does not trust s.finite.
func (t *translator) hasFinitelyMany(s *set) *term { return t.hasFiniteUnion(s, t.True, nil) }

// hasFiniteUnion returns whether s has finitely many elements in all, for the values of some variables that satisfy a condition.
func (t *translator) hasFiniteUnion(s *set, when *term, outer []*term) *term {
	all := t.True
	if when == t.False {
		return all
	}
	for _, x := range s.elements {
		all = t.And(all, t.hasFewValues(x.value, t.And(when, x.when), outer))
	}
	for _, g := range s.generators {
		variables := slices.Clone(outer)
		x := t.generate(g, supply{variables: &variables})
		all = t.And(all, t.hasFewValues(x.value, t.And(when, x.when), variables))
	}
	return all
}

// hasFewValues is like hasFiniteUnion for the values of v. Booleans and atoms are finitely many,
// and so are the sets and functions that can be built from finitely many parts.
func (t *translator) hasFewValues(v *value, when *term, variables []*term) *term {
	if !slices.ContainsFunc(variables, func(x *term) bool { return x.Sort() == logic.Int || x.Sort() == logic.Handle }) {
		return t.True
	}
	n, f := t.Variable(logic.Int), v.function
	ifFunction := t.And(when, v.is[functionKind])
	return t.And(
		t.Finite(n, t.Exists(variables, t.And(when, v.is[intKind], t.Equal(n, v.scalar[intKind])))),
		t.hasFiniteUnion(v.set, t.And(when, v.is[setKind]), variables),
		t.hasFiniteUnion(f.domain, ifFunction, variables),
		t.hasFiniteUnion(t.image(f.domain, f.at), ifFunction, variables))
}

// every returns \A x \in s : test(x). The doubts of all elements count.
func (t *translator) every(s *set, test func(*value) *term) *term {
	instance := func(x option) *term { return t.provided(x.when, func() *term { return test(x.value) }) }
	all := logic.Map(s.elements, instance)
	for _, g := range s.generators {
		var variables []*term
		x := t.generate(g, supply{variables: &variables})
		doubt := t.capture(func() { all = append(all, t.Forall(variables, instance(x))) })
		t.raise(t.Exists(variables, doubt))
	}
	return t.And(all...)
}

// some returns \E x \in s : test(x).
func (t *translator) some(s *set, test func(*value) *term) *term {
	return t.Not(t.every(s, func(x *value) *term { return t.Not(test(x)) }))
}

func (t *translator) nonempty(s *set) *term {
	return t.some(s, func(*value) *term { return t.True })
}

func (t *translator) sameSet(a, b *set) *term {
	if a == b {
		return t.True
	}
	return t.And(t.every(a, b.has), t.every(b, a.has))
}

// checkEach raises the doubts of f for every element.
func (t *translator) checkEach(s *set, f func(*value)) {
	if t.quiet {
		return
	}
	for _, x := range t.samples(s, supply{name: t.Fresh("element")}) {
		t.under(x.when, func() { f(x.value) })
	}
}

// sorted raises a doubt wherever TLC cannot compare two elements of a finite set. It returns the set.
func (t *translator) sorted(s *set) *set {
	if t.quiet || !s.finite {
		return s
	}
	xs := t.samples(s, supply{name: t.Fresh("element")})
	for kind := range setKind {
		if !slices.ContainsFunc(xs, func(x option) bool { return x.is[kind] != t.True }) {
			return s
		}
	}
	for i, y := range t.samples(s, supply{name: t.Fresh("element")}) {
		for _, x := range xs[:i+1] {
			t.under(t.And(x.when, y.when), func() { t.equal(x.value, y.value) })
		}
	}
	return s
}

// distinct lists a set without duplicates.
func (t *translator) distinct(s *set) []option {
	if !s.isListed() {
		t.refuse("a fold over a set of unbounded size")
	}
	elements := slices.Clone(s.elements)
	if !t.hasOnlyConstants(s) {
		for i, x := range elements {
			elements[i].when = t.both(x.when, func() *term { return t.Not(t.listed(s.elements[:i]...).has(x.value)) })
		}
	}
	return elements
}
