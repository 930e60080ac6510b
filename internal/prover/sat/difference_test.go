package sat

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
)

// TestDifferences adds random clauses about four integers, and compares each answer with enumeration.
func TestDifferences(t *testing.T) {
	const integers, reach = 4, 6 // Three constraints can force a distance of 6 from the first integer.
	type point [integers]int64
	var all []point
	for n, side := int64(0), int64(2*reach+1); n < side*side*side; n++ {
		all = append(all, point{0, n%side - reach, n/side%side - reach, n/side/side - reach})
	}
	for seed := range uint64(200) {
		random, solutions := rand.New(rand.NewPCG(seed, 0)), slices.Clone(all)
		var s Solver
		for range integers {
			s.NewInteger(random.Int64N(9))
		}
		var formula []func(point) bool
		for len(solutions) > 0 {
			var edges []edge
			var literals []Literal
			for range 2 + random.IntN(2) {
				pair := random.Perm(integers)
				x, y, c := Integer(pair[0]), Integer(pair[1]), random.Int64N(4)-2
				l := s.AtMost(x, y, c)
				if random.IntN(2) == 0 {
					l = s.AtMost(y, x, -c-1).Not()
				}
				edges, literals = append(edges, edge{x, y, c, l}), append(literals, l)
			}
			violates := func(p point) bool {
				return !slices.ContainsFunc(edges, func(e edge) bool { return p[e.x]-p[e.y] <= e.c })
			}
			solutions, formula = slices.DeleteFunc(solutions, violates), append(formula, violates)
			s.Add(literals...)
			possible, err := s.Solve(t.Context())
			if err != nil || possible != (len(solutions) > 0) {
				t.Fatalf("seed %d: got %v, %v for a formula with %d solutions", seed, possible, err, len(solutions))
			}
			found := point{s.IntegerValue(0), s.IntegerValue(1), s.IntegerValue(2), s.IntegerValue(3)}
			if possible && slices.ContainsFunc(formula, func(violates func(point) bool) bool { return violates(found) }) {
				t.Fatalf("seed %d: %v is no solution", seed, found)
			}
		}
	}
}

// TestMaxWork asks for ten different integers within a range of nine.
func TestMaxWork(t *testing.T) {
	s := Solver{MaxWork: 1000}
	for range 10 {
		x := s.NewInteger(0)
		for y := range x {
			s.Add(s.AtMost(x, y, 8))
			s.Add(s.AtMost(y, x, 8))
			s.Add(s.AtMost(x, y, -1), s.AtMost(y, x, -1))
		}
	}
	if _, err := s.Solve(t.Context()); !errors.Is(err, ErrWork) {
		t.Errorf("got %v, want ErrWork", err)
	}
}
