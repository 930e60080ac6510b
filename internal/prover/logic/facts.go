package logic

// This file constructs every fact that a search adds to a query. Each fact is valid whatever
// arguments the search selects, so the soundness of the search rests on this file.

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

// combinationFact says that a weighted total of sums is not positive if none of them is. A negative
// weight counts as 0. Every number of a term has 32 bits, so no product can overflow unnoticed.
func (b *Builder) combinationFact(sums []*Term, weights []int64) *Term {
	premise, total := b.True, b.Zero
	for i, sum := range sums {
		premise, total = b.And(premise, b.AtMost(sum, b.Zero)), b.Add(total, b.Multiply(b.Number(max(0, weights[i])), sum))
	}
	return b.Implies(premise, b.AtMost(total, b.Zero))
}

func (b *Builder) productFact(x, y, product *Term) *Term {
	return b.Implies(b.And(b.AtMost(b.Zero, x), b.AtMost(b.Zero, y)), b.AtMost(b.Zero, product))
}

func (b *Builder) quotientFact(x, y, quotient *Term) *Term {
	return b.Implies(b.And(b.AtMost(b.Zero, x), b.Less(b.Zero, y)), b.Between(b.Zero, quotient, x))
}

func (b *Builder) remainderFact(x, y, remainder *Term) *Term {
	isReduced := func(n *Term) *Term { return b.And(b.AtMost(b.Zero, n), b.Less(n, y)) }
	ifReduced := func(n *Term) *Term { return b.Implies(isReduced(n), b.Equal(remainder, n)) }
	return b.Implies(b.Less(b.Zero, y), b.And(isReduced(remainder), ifReduced(x), ifReduced(b.Add(x, y)), ifReduced(b.Subtract(x, y))))
}

// divisionFact relates the quotient and the remainder.
func (b *Builder) divisionFact(x, y *Term) *Term {
	return b.Implies(b.Less(b.Zero, y), b.Equal(x, b.Add(b.Multiply(y, b.Divide(x, y)), b.Modulo(x, y))))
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

// comparisonFact relates the counts of two sets S and T of one sort. If each element of S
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

// tallyFact relates the counts of two lists of sets of one sort. If no element is in more sets
// of the first list than of the second, then the first total is at most the second.
func (b *Builder) tallyFact(left, right []*Term) *Term {
	element := b.intern(opVariable, left[0].symbol.element.sort, nil, []int64{0, 0}, nil)
	tally := func(counts []*Term) (total, ofElement *Term) {
		total, ofElement = b.Zero, b.Zero
		for _, c := range counts {
			total, ofElement = b.Add(total, c), b.Add(ofElement, b.If(b.isCounted(c, element), b.One, b.Zero))
		}
		return total, ofElement
	}
	leftTotal, inLeft := tally(left)
	rightTotal, inRight := tally(right)
	return b.Implies(b.Forall([]*Term{element}, b.AtMost(inLeft, inRight)), b.AtMost(leftTotal, rightTotal))
}

// intervalFact gives the count of the integers from low to high, which must be closed terms.
func (b *Builder) intervalFact(low, high *Term) *Term {
	x := b.intern(opVariable, Int, nil, []int64{0, 0}, nil)
	return b.Equal(b.Count(x, b.Between(low, x, high), nil), b.If(b.AtMost(low, high), b.Add(b.Subtract(high, low), b.One), b.Zero))
}

// subsetFact says that a handle, which belongs to a count, stands for the set of that count. It also returns the handle.
func (b *Builder) subsetFact(count *Term) (fact, handle *Term) {
	element := b.intern(opVariable, count.symbol.element.sort, nil, []int64{0, 0}, nil)
	handle = b.Apply("#set of "+count.symbol.name, Handle, count.args...)
	return b.Forall([]*Term{element}, b.Equal(b.Member(handle, element), b.isCounted(count, element))), handle
}
