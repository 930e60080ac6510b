package unbounded

// This file builds functions, records and sequences, and the sets of them.

import (
	"slices"

	"mc/internal/prover/logic"
)

type function struct {
	domain *set
	at     func(*value) *value // the result has a meaning only for an element of the domain
	length *term               // nil unless the function is known to be a sequence
}

// mapping returns a function whose results are computed on first use, without doubts.
func (t *translator) mapping(domain *set, at func(*value) *value) *value {
	v := t.ofKind(functionKind)
	v.function = &function{domain, closure(t, at), domain.upTo}
	if domain.isListed() && len(domain.elements) == 0 {
		v.function.length = t.Zero
	}
	return v
}

// table returns the function that has a value for each listed element of its domain.
func (t *translator) table(domain *set, values []*value) *value {
	distinct := t.hasOnlyConstants(domain)
	return t.mapping(domain, func(x *value) *value {
		result := t.void
		for i, key := range domain.elements {
			matches := t.equal(x, key.value)
			if !distinct {
				matches = t.And(matches, key.when)
			}
			if matches != t.False {
				result = t.merge(matches, values[i], result)
			}
		}
		return result
	})
}

// tabulate returns [x \in domain |-> at(x)].
func (t *translator) tabulate(domain *set, at func(*value) *value) *value {
	if !domain.isListed() {
		t.checkEach(domain, func(x *value) { at(x) })
		return t.mapping(domain, at)
	}
	return t.table(domain, logic.Map(domain.elements, func(key option) *value {
		return t.valueIf(key.when, func() *value { return at(key.value) })
	}))
}

// indexes returns 1..length, for a length that is not negative.
func (t *translator) indexes(length *term) *set {
	s := t.interval(t.One, length)
	s.upTo = length
	return s
}

// positions returns 1..n as a listed set.
func (t *translator) positions(n int) *set {
	s := t.indexes(t.Number(int64(n)))
	s.elements, s.generators = make([]option, n), nil
	for i := range n {
		s.elements[i] = t.always(t.number(i + 1))
	}
	return s
}

func (t *translator) tuple(items ...*value) *value { return t.table(t.positions(len(items)), items) }

func (t *translator) sequence(length *term, at func(index *term) *value) *value {
	return t.mapping(t.indexes(length), func(i *value) *value { return at(i.scalar[intKind]) })
}

func (t *translator) item(f *function, index *term) *value { return f.at(t.scalar(index)) }

func (t *translator) asSequence(v *value) *function {
	if v.function.length == nil {
		t.refuse("a function as a sequence, unless its domain has the form 1..n")
	}
	if t.isString(v) == t.True {
		t.refuse("a string as a sequence")
	}
	return t.asFunction(v)
}

func (t *translator) apply(f, x *value) *value {
	if !t.quiet {
		t.require(t.asFunction(f).domain.has(x))
	}
	return f.function.at(x)
}

// except returns [v EXCEPT !path = update(@)].
func (t *translator) except(v *value, path []*value, update func(*value) *value) *value {
	if len(path) == 0 {
		return update(v)
	}
	f, key := t.asFunction(v), path[0]
	updated := t.valueIf(f.domain.has(key), func() *value { return t.except(f.at(key), path[1:], update) })
	return t.mapping(f.domain, func(x *value) *value { return t.merge(t.equal(x, key), updated, f.at(x)) })
}

// overlay returns f @@ g.
func (t *translator) overlay(f, g *function) *value {
	return t.mapping(t.sorted(t.union(f.domain, g.domain)), func(x *value) *value { return t.merge(f.domain.has(x), f.at(x), g.at(x)) })
}

func (t *translator) mergeFunctions(condition *term, f, g *function) *function {
	at := func(x *value) *value { return t.merge(condition, f.at(x), g.at(x)) }
	switch {
	case f == g:
		return f
	case f.length != nil && g.length != nil:
		return t.mapping(t.indexes(t.If(condition, f.length, g.length)), at).function
	}
	return t.mapping(t.mergeSets(condition, f.domain, g.domain), at).function
}

func (t *translator) sameDomain(a, b *set) *term {
	if a.upTo != nil && b.upTo != nil {
		return t.Equal(a.upTo, b.upTo)
	}
	return t.sameSet(a, b)
}

func (t *translator) sameFunction(f, g *function) *term {
	if g.domain.isListed() {
		f, g = g, f
	}
	return t.both(t.sameDomain(f.domain, g.domain), func() *term {
		return t.every(f.domain, func(x *value) *term { return t.equal(f.at(x), g.at(x)) })
	})
}

func (t *translator) concatenate(f, g *function) *value {
	return t.sequence(t.Add(f.length, g.length), func(i *term) *value {
		return t.merge(t.AtMost(i, f.length), t.item(f, i), t.item(g, t.Subtract(i, f.length)))
	})
}

func (t *translator) subsequence(f *function, from, to *term) *value {
	t.raise(t.And(t.AtMost(from, to), t.Or(t.Less(from, t.One), t.Less(f.length, to))))
	skipped := t.Subtract(from, t.One)
	return t.sequence(t.atLeastZero(t.Subtract(to, skipped)), func(i *term) *value { return t.item(f, t.Add(i, skipped)) })
}

// functions returns the functions that map each key of the domain into the set of that key.
func (t *translator) functions(domain *set, finite bool, rangeAt func(*value) *set) *set {
	return &set{
		finite:     finite,
		generators: []generator{func(from supply) option { return t.pickFunction(domain, rangeAt, from) }},
		has: func(v *value) *term {
			sameDomain := t.both(t.admit(v, v.is[functionKind]), func() *term { return t.sameDomain(v.function.domain, domain) })
			return t.both(sameDomain, func() *term {
				return t.every(domain, func(x *value) *term { return rangeAt(x).has(v.function.at(x)) })
			})
		},
	}
}

// product returns a set of tuples or records, with a factor for each key.
func (t *translator) product(keys *set, factors []*set) *set {
	finite, size := true, 1
	for _, factor := range factors {
		finite, size = finite && factor.finite, min(size*len(factor.elements), maxListed+1)
	}
	factorAt := t.table(keys, logic.Map(factors, t.setValue)).function.at
	s := t.functions(keys, finite, func(key *value) *set { return factorAt(key).set })
	has := s.has
	s.has = func(v *value) *term {
		t.under(v.is[functionKind], func() { t.requireKeysLike(keys, v.function) })
		return has(v)
	}
	if size > maxListed || slices.ContainsFunc(factors, func(factor *set) bool { return !factor.isListed() }) {
		return s
	}
	s.choice, s.generators = s.generators[0], nil
	for n := range size {
		when, values := t.True, make([]*value, len(factors))
		for i, factor := range factors {
			x := factor.elements[n%len(factor.elements)]
			when, values[i], n = t.And(when, x.when), x.value, n/len(factor.elements)
		}
		s.elements = append(s.elements, option{when, t.table(keys, values)})
	}
	return s
}

// requireKeysLike raises a doubt unless f is a sequence or a record, as the keys of a product require.
func (t *translator) requireKeysLike(keys *set, f *function) {
	switch {
	case t.quiet:
	case keys.upTo == nil:
		t.require(t.every(f.domain, t.isString))
	case f.length == nil:
		t.require(t.sameSet(f.domain, keys))
	}
}

// sequences returns Seq(base).
func (t *translator) sequences(base *set) *set {
	return &set{
		generators: []generator{func(from supply) option {
			length := t.unknown(from.part("length"), logic.Int)
			f := t.pickFunction(t.indexes(length), func(*value) *set { return base }, from)
			return option{t.And(t.AtMost(t.Zero, length), f.when), f.value}
		}},
		has: func(v *value) *term {
			return t.both(t.admit(v, v.is[functionKind]), func() *term {
				return t.every(t.asSequence(v).domain, func(i *value) *term { return base.has(v.function.at(i)) })
			})
		},
	}
}
