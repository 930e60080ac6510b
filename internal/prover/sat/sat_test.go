package sat

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"mc/internal/test/testtier"
)

func newSolver(variables int) *Solver {
	s := new(Solver)
	for range variables {
		s.NewVariable()
	}
	return s
}

func randomLiterals(random *rand.Rand, n, variables int) (list []Literal) {
	for range n {
		list = append(list, Literal(random.IntN(2*variables)))
	}
	return list
}

func satisfies(formula [][]Literal, value func(Literal) bool) bool {
	return !slices.ContainsFunc(formula, func(c []Literal) bool { return !slices.ContainsFunc(c, value) })
}

func TestIncrementalUseAgreesWithEnumeration(t *testing.T) {
	const variables = 9
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		s := newSolver(variables)
		var formula [][]Literal
		for range 50 {
			formula = append(formula, randomLiterals(random, 2+random.IntN(3), variables))
			s.Add(formula[len(formula)-1]...)
			if random.IntN(4) == 0 {
				s.sinceReduction = 1 << 30
			}
			assumptions, whole := randomLiterals(random, random.IntN(4), variables), slices.Clone(formula)
			for _, l := range assumptions {
				whole = append(whole, []Literal{l})
			}
			want := false
			for bits := 0; bits < 1<<variables && !want; bits++ {
				want = satisfies(whole, func(l Literal) bool { return bits>>l.variable()&1 != int(l&1) })
			}
			got, err := s.Solve(t.Context(), assumptions...)
			if err != nil || got != want || got && !satisfies(whole, s.Value) {
				t.Fatalf("Solve(%v) = %v, %v; want %v with a satisfying assignment", whole, got, err, want)
			}
		}
	}
}

// A wrongly learned clause shows as a planted solution that the solver no longer finds.
func TestFindsPlantedSolutions(t *testing.T) {
	testtier.Long(t)
	const variables = 200
	random, reductions := rand.New(rand.NewPCG(3, 4)), 0
	for range 8 {
		s, planted := newSolver(variables), make([]Literal, variables)
		for v := range planted {
			planted[v] = Literal(2*v + random.IntN(2))
		}
		var formula [][]Literal
		for len(formula) < 4.4*variables {
			// The opposite assignment is also a solution, which hides the planted one.
			c := randomLiterals(random, 3, variables)
			if slices.ContainsFunc(c, func(l Literal) bool { return planted[l.variable()] == l }) &&
				slices.ContainsFunc(c, func(l Literal) bool { return planted[l.variable()] != l }) {
				formula = append(formula, c)
				s.Add(c...)
			}
		}
		for _, assumptions := range [][]Literal{randomLiterals(random, 3, variables), nil, planted} {
			found, _ := s.Solve(t.Context(), assumptions...)
			if found && !satisfies(formula, s.Value) || !found && len(assumptions) != 3 {
				t.Fatalf("with %d assumptions, Solve = %v; want a satisfying assignment", len(assumptions), found)
			}
		}
		reductions += s.reductions
	}
	if reductions == 0 {
		t.Error("the formulas are too easy to test the deletion of clauses")
	}
}

// pigeons returns the formula that n+1 pigeons sit alone in n holes.
func pigeons(n int) *Solver {
	s := newSolver(n * (n + 1))
	for p := range n + 1 {
		var holes []Literal
		for h := range n {
			holes = append(holes, Literal(2*(p*n+h)))
			for other := range p {
				s.Add(holes[h].Not(), Literal(2*(other*n+h)).Not())
			}
		}
		s.Add(holes...)
	}
	return s
}

func TestRefutesThePigeonholeFormula(t *testing.T) {
	if found, err := pigeons(7).Solve(t.Context()); found || err != nil {
		t.Errorf("Solve = %v, %v; want false", found, err)
	}
}

func TestCancellationEndsAHardSearch(t *testing.T) {
	cause := errors.New("time limit")
	ctx, cancel := context.WithCancelCause(t.Context())
	s := pigeons(20)
	go cancel(cause)
	if _, err := s.Solve(ctx); err != cause {
		t.Errorf("Solve returned %v, want %v", err, cause)
	}
}

// afterConflict is a context that ends with the first conflict of a solver.
type afterConflict struct {
	context.Context
	solver *Solver
}

func (c afterConflict) Err() error {
	if c.solver.conflicts > 0 {
		return context.Canceled
	}
	return nil
}

func TestCancellationNeedsNoFurtherConflict(t *testing.T) {
	s := pigeons(20)
	if _, err := s.Solve(afterConflict{context.Background(), s}); err == nil || s.conflicts != 1 {
		t.Errorf("Solve returned %v after %d conflicts", err, s.conflicts)
	}
}
