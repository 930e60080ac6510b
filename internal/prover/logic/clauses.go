package logic

// This file gives closed terms to the solver. The solver sees an unconstrained variable for
// an application, a quantified formula, or a comparison that is not a difference.

import (
	"cmp"
	"slices"

	"mc/internal/prover/sat"
)

// prepare adds the witnesses that t may need in order to be true.
func (s *search) prepare(t *Term) {
	if t.height == 0 || s.note(t).prepared {
		return
	}
	s.note(t).prepared = true
	negated := t.op == opNot
	if negated {
		t = t.negation
	}
	switch t.op {
	case opForall:
		if negated {
			s.learn(s.witnessFact(t))
		}
		return
	case opIf:
		s.prepare(t.args[0])
		s.prepare(s.Not(t.args[0]))
	}
	for _, a := range t.args {
		if negated {
			a = s.Not(a)
		}
		s.prepare(a)
	}
}

// initialSpread is the range of the first values of integers. Terms are then seldom equal by accident.
const initialSpread = 1000

// integer returns the solver's variable for an application. An element of a domain is an integer too.
func (s *search) integer(t *Term) sat.Integer {
	n := s.note(t)
	if !n.encoded {
		s.encodeApplication(t)
		n.encoded, n.depth = true, s.depth
		n.integer = s.solver.NewInteger(s.solver.IntegerValue(s.origin) + int64(s.random.Uint64()%initialSpread))
	}
	return n.integer
}

func (s *search) encodeApplication(t *Term) {
	for _, a := range t.args {
		if a.sort == Bool {
			s.literal(a)
			continue
		}
		_, _, summands := linear(a)
		for _, x := range summands {
			s.integer(x)
		}
	}
	s.learn(s.axiomFact(t))
}

// A bound is the literal for x - y <= limit.
type bound struct {
	limit   int64
	literal sat.Literal
}

// difference returns the literal for x - y <= limit, and links it to the neighboring bounds.
func (s *search) difference(x, y sat.Integer, limit int64) sat.Literal {
	if x > y {
		return s.difference(y, x, -limit-1).Not()
	}
	key := [2]sat.Integer{x, y}
	list := s.bounds[key]
	i, found := slices.BinarySearchFunc(list, limit, func(b bound, limit int64) int { return cmp.Compare(b.limit, limit) })
	if !found {
		list = slices.Insert(list, i, bound{limit, s.solver.AtMost(x, y, limit)})
		for k := max(i, 1); k <= min(i+1, len(list)-1); k++ {
			s.solver.Add(list[k-1].literal.Not(), list[k].literal)
		}
		s.bounds[key] = list
	}
	return list[i].literal
}

func (s *search) conjunction(parts ...sat.Literal) sat.Literal {
	l := s.solver.NewVariable()
	for _, part := range parts {
		s.solver.Add(l.Not(), part)
	}
	s.solver.Add(append(Map(parts, sat.Literal.Not), l)...)
	return l
}

// literal returns the solver's literal for a formula.
func (s *search) literal(t *Term) sat.Literal {
	if t.op == opNot {
		return s.literal(t.negation).Not()
	}
	n := s.note(t)
	if !n.encoded {
		s.Spend(8 + len(t.args))
		n.literal, n.encoded = s.encode(t), true
	}
	return n.literal
}

func (s *search) encode(t *Term) sat.Literal {
	switch t.op {
	case opTrue, opAnd:
		return s.conjunction(Map(t.args, s.literal)...)
	case opIf:
		condition, x, y, l := s.literal(t.args[0]), s.literal(t.args[1]), s.literal(t.args[2]), s.solver.NewVariable()
		s.solver.Add(condition.Not(), x, l.Not())
		s.solver.Add(condition, y, l.Not())
		s.solver.Add(condition.Not(), x.Not(), l)
		s.solver.Add(condition, y.Not(), l)
		return l
	case opSame:
		x, y := s.integer(t.args[0]), s.integer(t.args[1])
		return s.conjunction(s.difference(x, y, 0), s.difference(y, x, 0))
	case opZero:
		return s.literal(s.asInequalities(t))
	case opAtMost:
		constant, _, summands := linear(t.args[0])
		integers := append(Map(summands, s.integer), s.origin)
		if isDifference(t.args[0]) {
			for _, x := range summands {
				s.differences[x] = append(s.differences[x], t)
			}
			return s.difference(integers[0], integers[1], -constant)
		}
	case opApply:
		s.encodeApplication(t)
	}
	s.note(t).depth = s.depth
	return s.solver.NewVariable()
}

// asInequalities returns x <= 0 /\ 0 <= x for the formula x = 0.
func (b *Builder) asInequalities(t *Term) *Term {
	if b.inequalities[t] == nil {
		b.inequalities[t] = b.And(b.AtMost(t.args[0], b.Zero), b.AtMost(b.Zero, t.args[0]))
	}
	return b.inequalities[t]
}
