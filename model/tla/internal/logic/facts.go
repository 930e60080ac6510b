package logic

// This file constructs every fact that a search adds to a query. Each fact is valid whatever
// arguments the search selects, so the soundness of the search rests on this file.

import "slices"

// instanceFact says that a universal formula implies its body for some values. It also returns that body.
func (b *Builder) instanceFact(q *Term, values []*Term) (fact, body *Term) {
	body = b.substitute(q.body(), q.variables(), values)
	return b.Implies(q, body), body
}

// witness returns the negated body of a closed universal formula, for constants that belong to that formula.
func (b *Builder) witness(q *Term) *Term {
	if b.witnesses[q] == nil {
		constants := Map(q.variables(), func(v *Term) *Term { return b.Apply(b.Fresh("witness"), v.sort) })
		b.witnesses[q] = b.Not(b.substitute(q.body(), q.variables(), constants))
	}
	return b.witnesses[q]
}

// witnessFact says that a false universal formula has a counterexample.
func (b *Builder) witnessFact(q *Term) *Term { return b.Or(q, b.witness(q)) }

// axiomFact returns what the definition of a symbol says about a closed application.
func (b *Builder) axiomFact(t *Term) *Term {
	if t.symbol.axiom == nil {
		return b.True
	}
	if b.axioms[t] == nil {
		axiom := b.substitute(t.symbol.axiom, t.symbol.parameters, t.args)
		b.axioms[t] = b.Forall(axiom.free, axiom)
	}
	return b.axioms[t]
}

// congruenceFact says that two applications of one symbol are equal if their arguments are.
func (b *Builder) congruenceFact(t, u *Term) *Term {
	same := b.True
	for i := range t.args {
		same = b.And(same, b.Equal(t.args[i], u.args[i]))
	}
	return b.Implies(same, b.Equal(t, u))
}

// excludedMiddleFact says that t is true or false. It makes the solver give t a value.
func (b *Builder) excludedMiddleFact(t *Term) *Term {
	return b.Not(b.formula(opAnd, sortedSet([]*Term{t, b.Not(t)})...))
}

// sumFact reduces sum <= 0 to a difference. It replaces each other summand by a number,
// provided that the summand contributes at least as much as that number.
func (b *Builder) sumFact(sum *Term, numberFor func(*Term) int64) *Term {
	premise, rest := b.AtMost(sum, b.Zero), sum
	_, factors, summands := linear(sum)
	for i, x := range summands {
		factor := factors[i]
		if factor*factor == 1 && !slices.Contains(factors[i+1:], factor) {
			continue
		}
		n := b.Number(numberFor(x))
		rest = b.addMultiple(rest, b.Subtract(n, x), factor)
		if factor > 0 {
			premise = b.And(premise, b.AtMost(n, x))
		} else {
			premise = b.And(premise, b.AtMost(x, n))
		}
	}
	return b.Implies(premise, b.AtMost(rest, b.Zero))
}

func (b *Builder) productFact(x, y, product *Term) *Term {
	return b.Implies(b.And(b.AtMost(b.Zero, x), b.AtMost(b.Zero, y)), b.AtMost(b.Zero, product))
}

func (b *Builder) quotientFact(x, y, quotient *Term) *Term {
	return b.Implies(b.And(b.AtMost(b.Zero, x), b.Less(b.Zero, y)), b.Between(b.Zero, quotient, x))
}

func (b *Builder) remainderFact(x, y, remainder *Term) *Term {
	isReduced := func(n *Term) *Term { return b.And(b.AtMost(b.Zero, n), b.Less(n, y)) }
	return b.Implies(b.Less(b.Zero, y), b.And(
		isReduced(remainder),
		b.Implies(isReduced(x), b.Equal(remainder, x)),
		b.Implies(b.Equal(x, y), b.Equal(remainder, b.Zero))))
}

// countFact says that a count is not negative, and that it is positive if its set has an element.
func (b *Builder) countFact(count, x, member *Term) *Term {
	return b.And(b.AtMost(b.Zero, count), b.Implies(b.Exists([]*Term{x}, member), b.AtMost(b.One, count)))
}

// isCounted returns whether x is in the set of a count. Zero counts the empty set.
func (b *Builder) isCounted(count, x *Term) *Term {
	if count == b.Zero {
		return b.False
	}
	key := [2]*Term{count, x}
	if f := count.symbol; b.memberships[key] == nil {
		b.memberships[key] = b.substitute(f.member, append([]*Term{f.element}, f.parameters...), append([]*Term{x}, count.args...))
	}
	return b.memberships[key]
}

// comparisonFact relates the counts of two subsets S and T of a domain. If each element of S
// is in T or among the extra terms, and the missing terms are distinct elements of T \ S, then
// |S| <= |T| + len(extra) - len(missing).
func (b *Builder) comparisonFact(domain Sort, s, t *Term, extra, missing []*Term) *Term {
	isAmong := func(x *Term, list []*Term) *Term {
		return b.Or(Map(list, func(y *Term) *Term { return b.Equal(x, y) })...)
	}
	element := b.intern(opVariable, domain, nil, []int64{0, 0}, nil)
	premise := b.Forall([]*Term{element}, b.Implies(b.isCounted(s, element), b.Or(b.isCounted(t, element), isAmong(element, extra))))
	for i, x := range missing {
		premise = b.And(premise, b.isCounted(t, x), b.Not(b.isCounted(s, x)), b.Not(isAmong(x, missing[:i])))
	}
	return b.Implies(premise, b.AtMost(s, b.Add(t, b.Number(int64(len(extra)-len(missing))))))
}
