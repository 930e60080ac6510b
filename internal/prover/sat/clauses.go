package sat

// This file stores clauses, and deletes the learned ones that are of little use.

import (
	"cmp"
	"slices"
)

// A clause is the index of its first literal in the arena. The words before that index
// hold its size, its glue and the number of reductions that it survives without another use.
type clause uint32

const (
	sizeWord = 1 + iota
	glueWord
	graceWord
	headerWords = graceWord

	noClause clause = 0
	binary   clause = 1 << 31 // in a watch, marks a clause with two literals
)

// The glue of a learned clause is the number of decision levels among its literals.
const (
	original   = 0 // the glue of a clause of the formula
	keptGlue   = 2 // a clause with at most this glue is never deleted
	usefulGlue = 6
	deleted    = ^Literal(0)
)

// A watch names a clause to visit when a literal becomes false, unless the blocker is true.
type watch struct {
	blocker Literal
	clause  clause
}

type clauses struct {
	arena   []Literal
	watches [][]watch // by literal; the first two literals of each clause are watched
	spare   []watch   // the memory for new lists
}

// newWatchList returns an empty list. Most lists stay short, so they share allocations.
func (cs *clauses) newWatchList() []watch {
	const capacity, lists = 4, 128
	if len(cs.spare) == 0 {
		cs.spare = make([]watch, capacity*lists)
	}
	list := cs.spare[:0:capacity]
	cs.spare = cs.spare[capacity:]
	return list
}

func (cs *clauses) literals(c clause) []Literal {
	return cs.arena[c : c+clause(cs.arena[c-sizeWord])]
}

func (cs *clauses) store(literals []Literal, glue int) clause {
	cs.arena = append(cs.arena, 1, Literal(glue), Literal(len(literals)))
	c := clause(len(cs.arena))
	cs.arena = append(cs.arena, literals...)
	tagged := c
	if len(literals) == 2 {
		tagged |= binary
	}
	for i, l := range literals[:2] {
		cs.watches[l] = append(cs.watches[l], watch{literals[1-i], tagged})
	}
	return c
}

// all yields each clause of an arena.
func all(arena []Literal) func(func(clause) bool) {
	return func(yield func(clause) bool) {
		for c := clause(headerWords); int(c) < len(arena) && yield(c); {
			c += clause(arena[c-sizeWord]) + headerWords
		}
	}
}

// reduce deletes the worse half of the learned clauses that were not used lately. It also
// removes the variables that have a value without any decision.
func (s *Solver) reduce() {
	s.backtrack(0)
	s.sinceReduction, s.reductions = 0, s.reductions+1
	old := s.arena
	var unused []clause
	for c := range all(old) {
		if old[c-graceWord] > 0 {
			old[c-graceWord]--
		} else if old[c-glueWord] > keptGlue {
			unused = append(unused, c)
		}
	}
	slices.SortStableFunc(unused, func(a, b clause) int {
		return cmp.Or(cmp.Compare(old[b-glueWord], old[a-glueWord]), cmp.Compare(old[b-sizeWord], old[a-sizeWord]))
	})
	for _, c := range unused[:len(unused)/2] {
		old[c-glueWord] = deleted
	}
	s.arena = make([]Literal, 0, len(old))
	for l := range s.watches {
		s.watches[l] = s.watches[l][:0]
	}
	for c := range all(old) {
		literals := old[c : c+clause(old[c-sizeWord])]
		if old[c-glueWord] == deleted || slices.ContainsFunc(literals, func(l Literal) bool { return s.values[l] == isTrue }) {
			continue
		}
		// Propagation is complete, so at least two literals remain.
		literals = slices.DeleteFunc(literals, func(l Literal) bool { return s.values[l] == isFalse })
		moved := s.store(literals, int(old[c-glueWord]))
		s.arena[moved-graceWord] = old[c-graceWord]
	}
}
