package logic

// This file runs the search for a refutation.

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"

	"mc/internal/prover/sat"
)

// A search restarts at these limits, which grow with each attempt.
const (
	firstRounds, moreRounds     = 300, 100
	firstElements, moreElements = 20, 4
	firstWork                   = 8_000_000 // it doubles with every second attempt
	maxAttempts                 = 12
	maxAllowance                = 2
)

// Query asks whether a closed formula follows from another.
type Query struct {
	Hypothesis, Goal *Term
	// Focus is another true hypothesis, with the parts that are most likely to matter.
	// Every second attempt uses it instead.
	Focus   *Term
	MaxWork int64
	// FirstAttempt continues a query that ran out of work; see Answer.Attempt.
	FirstAttempt int
}

// Answer is the result of a Query. If neither Proved nor Disproved is set, the query is open.
type Answer struct {
	Proved, Disproved bool
	Work              int64
	Attempt           int // the number of attempts that ended without an answer

	premises    []*Term // the hypothesis and the negated goal
	facts       []*Term
	comparisons []*Term // the facts about two counts
}

// Prove answers a query. Its work does not count toward the limit of the Builder.
func (b *Builder) Prove(q Query) (answer Answer) {
	work, maxWork := b.work, b.maxWork
	defer func() { b.work, b.maxWork = work, maxWork }()
	answer.premises = []*Term{q.Hypothesis, b.Not(q.Goal)}
	b.work, b.maxWork = 0, q.MaxWork
	err := Catch(func() {
		for answer.Attempt = q.FirstAttempt; answer.Attempt < maxAttempts; answer.Attempt++ {
			s := b.newSearch(q, answer.Attempt)
			switch result := s.run(); {
			case result == refuted:
				answer.Proved, answer.premises[0], answer.facts, answer.comparisons = true, s.hypothesis, s.facts, s.comparisons
				return
			case result == saturated && !s.isFocused():
				answer.Disproved = len(s.universals) == 0 && !s.usesDefinition
				return
			}
		}
	})
	if err != nil && b.ctx.Err() != nil {
		Stop(context.Cause(b.ctx))
	}
	answer.Work = b.work
	return answer
}

// A search is one attempt to answer a query.
type search struct {
	*Builder
	id               int64
	attempt, round   int
	hypothesis, goal *Term
	allowance        int // the number of further elements that a comparison of counts may name
	random           *rand.PCG

	solver sat.Solver
	origin sat.Integer // stands for 0
	bounds map[[2]sat.Integer][]bound

	facts, pending []*Term // the solver does not have the pending facts yet
	comparisons    []*Term
	instances      map[*Term][]instance // by universal formula
	depth          int                  // of the facts and terms that are being added
	bindings       []int64              // the values of the variables, by height

	differences map[*Term][]*Term // the encoded comparisons that the solver understands, by summand
	sums        []*Term           // the other comparisons on which the solution relies
	shifts      map[*Term]int64   // what repairSums has added to the solver's values
	branches    int               // the number of its case splits

	pass int // the number of supports so far
	support
}

// A note is what a search knows about a term.
type note struct {
	search   int64
	depth    int // the length of the chain of instances that led to the term
	neededIn int // the last pass in which the support had the term
	literal  sat.Literal
	integer  sat.Integer

	encoded, learned, prepared bool
}

func (s *search) note(t *Term) *note {
	if t.note.search != s.id {
		t.note = note{search: s.id}
	}
	return &t.note
}

func (b *Builder) newSearch(q Query, attempt int) *search {
	b.serial++
	s := &search{
		Builder: b, id: b.serial, attempt: attempt, hypothesis: q.Hypothesis, goal: q.Goal, random: rand.NewPCG(1, uint64(attempt)),
		bounds: map[[2]sat.Integer][]bound{}, instances: map[*Term][]instance{},
		differences: map[*Term][]*Term{}, shifts: map[*Term]int64{},
	}
	if s.isFocused() {
		s.hypothesis = q.Focus
	}
	s.origin = s.solver.NewInteger(0)
	return s
}

func (s *search) isFocused() bool { return s.attempt%2 == 1 }

type ending uint8

const (
	refuted   ending = iota
	saturated        // the search found no fact that the solution violates
	abandoned
)

func (s *search) run() ending {
	s.literal(s.True)
	s.learn(s.hypothesis)
	s.prepare(s.Not(s.goal))
	s.solver.Add(s.literal(s.Not(s.goal)))
	lastWork := s.work + firstWork<<(s.attempt/2)
	for s.round = 1; s.solve(); s.round++ {
		if s.work > lastWork || s.round > firstRounds+moreRounds*s.attempt || len(s.elements) > firstElements+moreElements*s.attempt {
			return abandoned
		}
		s.sums = nil
		clear(s.shifts)
		s.refine()
		for s.hasWrongSum && s.repairSums() && len(s.pending) == 0 {
			s.refine()
		}
		if len(s.pending) > 0 {
			continue
		}
		if s.hasWrongSum {
			return abandoned
		}
		if s.allowance++; len(s.counts) == 0 || s.isFocused() || s.allowance > maxAllowance {
			return saturated
		}
	}
	return refuted
}

// solve gives the pending facts to the solver, and reports whether it finds a solution.
func (s *search) solve() bool {
	for i := 0; i < len(s.pending); i++ { // The list grows.
		s.depth = s.note(s.pending[i]).depth
		s.prepare(s.pending[i])
		s.solver.Add(s.literal(s.pending[i]))
	}
	s.facts, s.pending = append(s.facts, s.pending...), nil
	s.solver.Work, s.solver.MaxWork = 0, s.maxWork-s.work+1
	possible, err := s.solver.Solve(s.ctx)
	if s.work += s.solver.Work; err != nil {
		Stop(err)
	}
	return possible
}

// learn adds a fact, and reports whether it is new.
func (s *search) learn(fact *Term) bool {
	n := s.note(fact)
	if fact == s.True || n.learned {
		return false
	}
	n.learned, n.depth, s.pending = true, s.depth, append(s.pending, fact)
	return true
}

// refine adds facts that the solution ignores. It uses the cheapest strategy that finds one,
// and it stops at a wrong sum, because the values of the integers then mean nothing.
func (s *search) refine() {
	s.pass++
	s.support.reset()
	s.need(s.goal)
	s.goalCounts = len(s.counts)
	s.need(s.hypothesis)
	strategies := []func(){
		func() { s.instantiate(fromUses) },
		func() { s.instantiate(fromBounds) },
		func() { s.compareCounts(changedByStep) },
		func() { s.takeCheapest(&s.postponed, 0) },
		func() { s.compareCounts(inQuery) },
		s.needClosedParts,
		func() { s.compareCounts(ofQueryTerms) },
		func() { s.takeCheapest(&s.postponed, math.MaxInt) },
		func() { s.instantiate(fromAll) },
		func() { s.takeCheapest(&s.postponed, math.MaxInt) },
		func() { s.compareCounts(unrelated) },
		s.nameCountedSets,
		func() { s.instantiate(fromIndexes) },
		func() { s.takeCheapest(&s.postponed, math.MaxInt) },
	}
	for next := 0; next < len(strategies) && !s.hasWrongSum; {
		before := s.needed
		s.depth = 1
		strategies[next]()
		if len(s.pending) > 0 {
			return
		}
		if next++; s.needed > before { // The cheaper strategies have new terms to work with.
			next = 0
		}
	}
}

// A proposal is a way to add a fact.
type proposal struct {
	cost int
	take func()
}

// maxTaken limits the proposals that one round takes.
const maxTaken = 20

// takeCheapest takes and removes the cheapest proposals that add a fact.
func (s *search) takeCheapest(list *[]proposal, maxCost int) {
	s.Spend(len(*list))
	slices.SortStableFunc(*list, func(a, b proposal) int { return a.cost - b.cost })
	for len(*list) > 0 && (*list)[0].cost <= maxCost && len(s.pending) < maxTaken {
		p := (*list)[0]
		*list = (*list)[1:]
		if p.take(); len(s.pending) > 0 {
			maxCost = p.cost
		}
	}
}
