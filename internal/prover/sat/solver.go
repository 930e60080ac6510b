// Package sat decides the satisfiability of formulas in conjunctive normal form.
//
// The solver uses conflict-driven clause learning, with two watched literals, activity-based
// decisions, saved phases, and restarts that follow the glue of learned clauses. It is
// incremental: clauses can be added between calls, and each call can assume some literals.
// A literal can also bound the difference of two integers.
// Its answers do not depend on time.
package sat

import (
	"context"
	"errors"
	"slices"
)

// ErrWork means that a Solver has exceeded its MaxWork.
var ErrWork = errors.New("the solver reached its limit")

// Literal is a variable or its negation.
type Literal uint32

// Not returns the negation of l.
func (l Literal) Not() Literal { return l ^ 1 }

// DIMACS returns the number that stands for l in the DIMACS format.
func (l Literal) DIMACS() int { return (l.variable() + 1) * (1 - 2*int(l&1)) }

func (l Literal) variable() int { return int(l >> 1) }

// The values of a literal.
const (
	isFalse    int8 = -1
	unassigned int8 = 0
	isTrue     int8 = 1
)

const (
	noLiteral = ^Literal(0)

	restartConflicts = 20   // the least number of conflicts between two restarts
	restartMargin    = 1.15 // a restart needs this ratio of recent to average glue
	firstReduction   = 2000 // conflicts before learned clauses are first deleted
	reductionGrowth  = 200
)

// assignment is what the solver knows about a variable.
type assignment struct {
	level  int32
	reason clause // the clause that forced the value, or noClause
	phase  bool   // the last value
	mark   mark
}

// Solver holds a formula. The zero Solver has no variables and no clauses.
type Solver struct {
	// Work counts the assignments that the solver has tried. If MaxWork is positive,
	// Solve returns ErrWork once Work exceeds it.
	Work, MaxWork int64

	clauses
	differences
	values     []int8 // by literal
	variables  []assignment
	order      activityHeap
	trail      []Literal // the true literals, in the order of their assignment
	levels     []int     // the index in trail of each decision
	propagated int       // the length of the part of trail whose consequences are in trail
	refuted    bool      // the clauses are unsatisfiable without assumptions
	model      []int8

	analysis
	conflicts, sinceReduction, reductions int
	recentGlue, averageGlue               float64
}

// NewVariable returns the positive literal of a new variable.
func (s *Solver) NewVariable() Literal {
	s.values = append(s.values, unassigned, unassigned)
	s.watches = append(s.watches, s.newWatchList(), s.newWatchList())
	s.variables = append(s.variables, assignment{})
	s.order.add()
	return Literal(len(s.values) - 2)
}

// Add adds the disjunction of the literals to the formula.
func (s *Solver) Add(literals ...Literal) {
	open := append(s.learned[:0], literals...)
	slices.Sort(open)
	open = slices.Compact(open)
	s.learned = open
	for i, l := range open {
		if s.values[l] == isTrue || i > 0 && open[i-1] == l.Not() {
			return
		}
	}
	switch open = slices.DeleteFunc(open, func(l Literal) bool { return s.values[l] == isFalse }); len(open) {
	case 0:
		s.refuted = true
	case 1:
		s.assign(open[0], noClause)
	default:
		s.store(open, original)
	}
}

// Value reports whether l is true in the last assignment that Solve found.
// A variable that was created later is false.
func (s *Solver) Value(l Literal) bool {
	if int(l) >= len(s.model) {
		return l&1 == 1
	}
	return s.model[l] == isTrue
}

// Solve reports whether some assignment satisfies the formula and the assumptions.
// If ctx is cancelled first, Solve returns the cause.
func (s *Solver) Solve(ctx context.Context, assumptions ...Literal) (bool, error) {
	if ctx.Err() != nil {
		return false, context.Cause(ctx)
	}
	defer s.backtrack(0)
	for restartAt := s.conflicts + restartConflicts; !s.refuted; {
		if ctx.Err() != nil { // In a large formula, a few conflicts can take seconds.
			return false, context.Cause(ctx)
		}
		if s.MaxWork > 0 && s.Work > s.MaxWork {
			return false, ErrWork
		}
		if conflict := s.propagateAll(); conflict != noClause {
			if len(s.levels) == 0 {
				s.refuted = true
				break
			}
			s.learn(conflict)
			continue
		}
		var next Literal
		switch {
		case s.sinceReduction >= firstReduction+reductionGrowth*s.reductions:
			s.reduce()
			continue
		case s.conflicts >= restartAt && s.recentGlue > restartMargin*s.averageGlue:
			restartAt = s.conflicts + restartConflicts
			s.backtrack(len(assumptions))
			continue
		case len(s.levels) < len(assumptions):
			if next = assumptions[len(s.levels)]; s.values[next] == isFalse {
				return false, nil
			}
		default:
			if next = s.decide(); next == noLiteral {
				s.model = append(s.model[:0], s.values...)
				return true, nil
			}
		}
		s.levels = append(s.levels, len(s.trail))
		if s.values[next] == unassigned {
			s.assign(next, noClause)
		}
	}
	return false, nil
}

// decide returns the saved phase of the most active variable without a value, or noLiteral.
func (s *Solver) decide() Literal {
	for len(s.trail) < len(s.variables) { // The heap has every variable without a value.
		v := s.order.pop()
		switch l := Literal(2 * v); {
		case s.values[l] != unassigned:
		case s.isConstraint(l): // The current values need no repair.
			if s.satisfies(s.edges[l]) {
				return l
			}
			return l.Not()
		case s.variables[v].phase:
			return l
		default:
			return l.Not()
		}
	}
	return noLiteral
}

func (s *Solver) assign(l Literal, reason clause) {
	s.values[l], s.values[l.Not()] = isTrue, isFalse
	v := &s.variables[l.variable()]
	v.level, v.reason, v.phase = int32(len(s.levels)), reason, l&1 == 0
	s.trail = append(s.trail, l)
}

// backtrack keeps only the first n decisions and their consequences.
func (s *Solver) backtrack(n int) {
	if n >= len(s.levels) {
		return
	}
	s.Work += int64(len(s.trail) - s.levels[n])
	s.retract(s.levels[n])
	for _, l := range s.trail[s.levels[n]:] {
		s.values[l], s.values[l.Not()] = unassigned, unassigned
		s.order.push(int32(l.variable()))
	}
	s.trail, s.propagated, s.levels = s.trail[:s.levels[n]], s.levels[n], s.levels[:n]
}

// propagate assigns the last open literal of each clause. It returns a false clause, or noClause.
func (s *Solver) propagate() clause {
	values := s.values
	for ; s.propagated < len(s.trail); s.propagated++ {
		falsified := s.trail[s.propagated].Not()
		watches, kept := s.watches[falsified], 0
	nextWatch:
		for i, w := range watches {
			watches[kept] = w
			if kept++; values[w.blocker] == isTrue {
				continue
			}
			c, last := w.clause&^binary, w.blocker
			if w.clause&binary == 0 {
				literals := s.literals(c)
				last = literals[0] ^ literals[1] ^ falsified
				watches[kept-1].blocker = last
				if values[last] == isTrue {
					continue
				}
				for k := 2; k < len(literals); k++ {
					if l := literals[k]; values[l] != isFalse {
						literals[0], literals[1], literals[k] = last, l, falsified
						s.watches[l] = append(s.watches[l], watch{last, c})
						kept--
						continue nextWatch
					}
				}
			}
			if values[last] == isFalse {
				s.watches[falsified] = append(watches[:kept], watches[i+1:]...)
				return c
			}
			s.assign(last, c)
		}
		s.watches[falsified] = watches[:kept]
	}
	return noClause
}
