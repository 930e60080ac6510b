package unbounded

// This file translates the operators whose result is a new symbol with an axiom. A proof assumes
// each axiom everywhere, so some result must satisfy it even where the operands have a doubt.

import (
	"slices"

	"mc/internal/prover/logic"
)

// An order has the name of its first element, and tells whether x comes no later than y.
type order struct {
	first    string
	precedes func(x, y *term) *term
}

func (t *translator) ascending() order { return order{"min", t.AtMost} }

func (t *translator) descending() order {
	return order{"max", func(x, y *term) *term { return t.AtMost(y, x) }}
}

// extremum returns the first element of a set of integers.
func (t *translator) extremum(s *set, o order) *value {
	if !s.finite {
		t.refuse("the least or greatest element of a set that may be infinite")
	}
	isInt := func(v *value) *term { return v.is[intKind] }
	t.require(t.And(t.nonempty(s), t.every(s, isInt)))
	if s.isListed() {
		best, found := t.void, t.False
		for _, x := range s.elements {
			isBetter := t.And(x.when, t.Implies(found, o.precedes(x.scalar[intKind], best.scalar[intKind])))
			best, found = t.merge(isBetter, x.value, best), t.Or(found, x.when)
		}
		return best
	}
	s = t.filter(s, isInt)
	has := func(n *term) *term { return t.some(s, func(v *value) *term { return t.Equal(n, v.scalar[intKind]) }) }
	x := t.Variable(logic.Int)
	member := has(x)
	isFinite := t.Finite(x, member)
	t.require(isFinite)
	return t.scalar(t.Define(o.first, logic.Int, x, member, func(first *term) *term {
		return t.Implies(isFinite, t.And(t.Implies(t.nonempty(s), has(first)), t.precedesAll(first, s, o)))
	}))
}

func (t *translator) precedesAll(x *term, s *set, o order) *term {
	return t.every(s, func(v *value) *term { return o.precedes(x, v.scalar[intKind]) })
}

// choose returns CHOOSE x \in s : test(x). A proof knows only that the result is a candidate,
// and that the same formula for the candidates has the same result.
func (t *translator) choose(s *set, test func(*value) *term) *value {
	t.checkEach(s, func(v *value) { test(v) })
	test = closure(t, test)
	leaves, onlyScalars := t.leaves(s)
	sorts, x := sortsOf(leaves), t.Variable(logic.Int)
	for _, o := range []order{t.ascending(), t.descending()} {
		if s.finite && onlyScalars && slices.Equal(sorts, []logic.Sort{logic.Int}) && test(t.scalar(x)) == t.precedesAll(x, s, o) {
			return t.extremum(s, o)
		}
	}
	candidates, operator, decode := t.filter(s, test), "choose", t.scalar
	switch {
	case onlyScalars && len(sorts) == 0:
		t.raise(t.True)
		return t.void
	case !onlyScalars || len(sorts) > 1 || sorts[0] == logic.Bool:
		t.refuse("a CHOOSE among values other than integers, strings or the model values of one set")
	case sorts[0] == logic.Atom: // The symbol has the number of a literal.
		operator, decode = "chooseLiteral", func(n *term) *value {
			result := t.void.scalar[atomKind]
			for _, literal := range leaves {
				result = t.If(t.Equal(n, t.Number(int64(literal.ID()))), literal, result)
			}
			return t.scalar(result)
		}
	default:
		x = t.Variable(sorts[0])
	}
	t.require(t.nonempty(candidates))
	isCandidate := quietly(t, func() *term { return candidates.has(decode(x)) })
	return decode(t.Define(operator, x.Sort(), x, isCandidate, func(chosen *term) *term {
		return t.Implies(t.Exists([]*term{x}, isCandidate), t.Replace(isCandidate, x, chosen))
	}))
}

func sortsOf(terms []*term) []logic.Sort {
	return slices.Compact(slices.Sorted(slices.Values(logic.Map(terms, (*term).Sort))))
}

func (t *translator) cardinality(s *set) *term {
	if s.size != nil {
		return s.size()
	}
	count := t.Zero
	if s.isListed() {
		for _, x := range t.distinct(s) {
			count = t.If(x.when, t.Add(count, t.One), count)
		}
		return count
	}
	leaves, onlyScalars := t.leaves(s)
	if !onlyScalars {
		t.refuse("the Cardinality of a large or unbounded set of sets, records or functions")
	}
	for _, sort := range sortsOf(leaves) {
		if sort == logic.Int || sort > logic.Atom {
			x := t.Variable(sort)
			n := t.Count(x, t.contains(s, x), t.at)
			if n == nil {
				t.refuse("the Cardinality of a set that may be infinite")
			}
			count = t.Add(count, n)
		}
	}
	for _, x := range leaves {
		if x.Sort() == logic.Atom || x.Sort() == logic.Bool {
			count = t.If(t.contains(s, x), t.Add(count, t.One), count)
		}
	}
	return count
}

// selectSeq returns SelectSeq(f, keep). A proof knows that each item comes from a kept position,
// and two facts about the length n: one of the first n + 1 positions is not kept, and a
// position from n on is kept.
func (t *translator) selectSeq(f *function, keep func(*value) *term) *value {
	kept, i := t.filter(f.domain, func(i *value) *term { return keep(f.at(i)) }), t.Variable(logic.Int)
	isKept := t.contains(kept, i)
	somewhere := func(conditions ...*term) *term { return t.Exists([]*term{i}, t.And(conditions...)) }
	length := t.Define("selected", logic.Int, i, isKept, func(n *term) *term {
		return t.And(
			t.AtMost(t.Zero, n),
			somewhere(t.Between(t.One, i, t.Add(n, t.One)), t.Not(isKept)),
			t.If(t.AtMost(t.One, n), somewhere(t.AtMost(n, i), isKept), t.Not(somewhere(isKept))))
	})
	return t.sequence(length, func(index *term) *value {
		return t.item(f, t.DefineAt("selectedPosition", i, isKept, index, func(k, position *term) *term {
			return t.Implies(t.Between(t.One, k, length), t.And(t.AtMost(k, position), t.Replace(isKept, i, position)))
		}))
	})
}
