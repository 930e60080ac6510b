package logic

// This file evaluates terms in a solution, and finds the terms on which the solution relies.

import (
	"math"
	"slices"
)

// unknown is the value of a term that the solution does not determine. A formula is otherwise 0 or 1.
const unknown int64 = math.MaxInt64

// A point is a symbol or a universal formula, with a hash of the values of its arguments.
// A collision can only make the search miss a fact.
type point struct {
	id   int
	hash uint64
}

func (p point) with(value int64) point {
	const multiplier = 0x9e3779b97f4a7c15
	h := (p.hash + uint64(value) + 1) * multiplier
	return point{p.id, h ^ h>>29}
}

// support is the part of a solution that makes the hypothesis true and the goal false.
type support struct {
	needed         int // the number of its terms
	applications   map[point]*Term
	uses           map[*symbol][]*Term
	usesDefinition bool
	hasWrongSum    bool
	universals     []*Term // the true universal formulas
	elements       []*Term // of domains
	chosen         []*Term // the fresh integers of the query
	indexes        []*Term // the integer arguments of unknown functions, and the other fresh integers
	counts         []*Term
	goalCounts     int // the number of leading counts that the goal needs

	candidates map[*Term][][]candidate // for each variable of a universal formula
	settled    map[point]bool          // the instances that were considered
	postponed  []proposal
}

func (s *support) reset() {
	if s.uses == nil {
		s.applications, s.uses, s.candidates, s.settled = map[point]*Term{}, map[*symbol][]*Term{}, map[*Term][][]candidate{}, map[point]bool{}
	}
	clear(s.applications)
	clear(s.uses)
	clear(s.settled)
	*s = support{applications: s.applications, uses: s.uses, candidates: s.candidates, settled: s.settled}
}

func bit(b bool) int64 {
	if b {
		return 1
	}
	return 0
}

func positive(t *Term) *Term {
	if t.op == opNot {
		return t.negation
	}
	return t
}

func (s *search) holds(t *Term) bool { return s.solver.Value(s.literal(t)) }

func (s *search) pointOf(t *Term) point {
	p := point{id: t.symbol.id}
	for _, a := range t.args {
		p = p.with(s.value(a))
	}
	return p
}

// value returns the value of t in the solution. A predicate is false wherever the solution does not rely on it.
func (s *search) value(t *Term) int64 {
	s.Spend(1)
	if n := &t.note; n.search == s.id && n.encoded {
		if t.sort == Bool {
			return bit(s.solver.Value(n.literal))
		}
		return s.solver.IntegerValue(n.integer) - s.solver.IntegerValue(s.origin) + s.shifts[t]
	}
	switch t.op {
	case opVariable:
		return s.bindings[t.height]
	case opApply:
		if u := s.applications[s.pointOf(t)]; u != nil {
			return s.value(u)
		}
		return unknown * bit(t.sort != Bool)
	case opSum:
		return s.sumValue(t)
	case opAnd:
		result := int64(1)
		for _, a := range t.args {
			v := s.value(a)
			if v == 0 {
				return 0
			}
			result = max(result, v)
		}
		return result
	case opForall:
		result := unknown
		s.eachInstance(t, fromUses, func([]candidate) {
			if result == unknown && s.value(t.body()) == 0 {
				result = 0
			}
		})
		return result
	}
	switch first := s.value(t.args[0]); {
	case first == unknown:
	case t.op == opIf:
		return s.value(t.args[elseBranch-first])
	case t.op == opAtMost:
		return bit(first <= 0)
	case t.op == opNot || t.op == opZero:
		return bit(first == 0)
	default:
		if second := s.value(t.args[1]); second != unknown {
			return bit(first == second)
		}
	}
	return unknown
}

func (s *search) sumValue(t *Term) int64 {
	sum := t.numbers[0]
	for i, a := range t.args {
		v := s.value(a)
		if v == unknown {
			return unknown
		}
		sum += v * t.numbers[i+1]
	}
	return sum
}

// need adds a closed term and the reasons for its value to the support. It learns the facts
// about witnesses and congruence that those reasons violate.
func (s *search) need(t *Term) {
	s.Spend(1)
	t = positive(t)
	n := s.note(t)
	if n.neededIn == s.pass {
		return
	}
	n.neededIn = s.pass
	s.needed++
	switch {
	case t.sort == Bool && !n.encoded:
		s.needUnencoded(t)
	case t.op == opAnd && !s.holds(t):
		s.need(s.cheapestFalse(t.args))
	case t.op == opIf:
		s.need(t.args[0])
		s.need(t.args[elseBranch-s.value(t.args[0])])
	case t.op == opZero:
		s.need(s.asInequalities(t))
	case t.op == opForall && s.holds(t):
		s.universals = append(s.universals, t)
		for _, part := range s.patternOf(t).closed {
			if part.sort != Bool || s.note(positive(part)).encoded {
				s.need(part)
			}
		}
	case t.op == opForall:
		if !s.learn(s.witnessFact(t)) {
			s.need(s.witness(t))
		}
	default:
		for _, a := range t.args {
			s.need(a)
		}
		switch t.op {
		case opApply:
			s.needApplication(t)
		case opAtMost:
			s.needSum(t)
		}
	}
}

// needUnencoded handles a formula that the solver has not seen, such as a part of a larger conjunction.
func (s *search) needUnencoded(t *Term) {
	if t.op == opAnd {
		if i := slices.IndexFunc(t.args, func(a *Term) bool { return s.value(a) == 0 }); i >= 0 {
			s.need(t.args[i])
			return
		}
	}
	fact := s.excludedMiddleFact(t)
	s.learn(fact)
	s.note(fact).depth = 0
}

// cheapestFalse returns the false conjunct that adds the least to the support.
func (s *search) cheapestFalse(conjuncts []*Term) (best *Term) {
	cost := func(t *Term) int {
		if s.note(positive(t)).neededIn == s.pass {
			return 0
		}
		return 1 + t.height
	}
	for _, c := range conjuncts {
		if !s.holds(c) && (best == nil || cost(c) < cost(best)) {
			best = c
		}
	}
	return best
}

func (s *search) needApplication(t *Term) {
	if t.sort != Bool {
		s.integer(t)
	}
	p := s.pointOf(t)
	if u := s.applications[p]; u != nil {
		if s.value(u) != s.value(t) {
			s.learn(s.congruenceFact(t, u))
		}
		return
	}
	s.applications[p], s.uses[t.symbol] = t, append(s.uses[t.symbol], t)
	s.usesDefinition = s.usesDefinition || t.symbol.axiom != nil
	for _, a := range t.args {
		if a.sort == Int && t.symbol.axiom == nil {
			s.indexes = append(s.indexes, a)
		}
	}
	switch {
	case t.sort > Atom:
		s.elements = append(s.elements, t)
	case t.symbol.member != nil:
		if s.counts = append(s.counts, t); t.symbol.element.sort == Int {
			s.needIntervals(t)
		}
	case t.sort == Int && len(t.args) == 0 && t.symbol.isFresh():
		if s.note(t).depth == 0 {
			s.chosen = append(s.chosen, t)
		} else {
			s.indexes = append(s.indexes, t)
		}
	case t.symbol.standard && t.symbol.name != "*" && len(t.args[1].args) == 0 && t.args[1].op == opSum:
		s.assume(s.divisionFact(t.args[0], t.args[1]))
	}
	s.need(s.axiomFact(t))
}

// needClosedParts adds the parts of the true universal formulas that have no variables.
func (s *search) needClosedParts() {
	for _, q := range s.universals {
		for _, part := range s.patternOf(q).closed {
			s.need(part)
		}
	}
}
