package logic

import (
	"math"
	"testing"

	"mc/internal/test/testtier"
)

// TestRandomFacts evaluates each kind of fact for arguments that no search has selected.
func TestRandomFacts(t *testing.T) {
	anySort := func(w *world) Sort { return []Sort{Int, domain}[w.IntN(2)] }
	number := func(w *world) *Term { return w.sum(1, w.constant(Int), w.constant(Int)) }
	for name, fact := range map[string]func(w *world) *Term{
		"combination": func(w *world) *Term {
			sums := repeat(1+w.IntN(3), func() *Term { return number(w) })
			return w.combinationFact(sums, Map(sums, func(*Term) int64 { return w.small(3) }))
		},
		"division": func(w *world) *Term {
			x, y := number(w), number(w)
			return w.And(w.divisionFact(x, y), w.quotientFact(x, y, w.Divide(x, y)), w.remainderFact(x, y, w.Modulo(x, y)))
		},
		"count": func(w *world) *Term { return w.axiomFact(w.count(anySort(w))) },
		"comparison": func(w *world) *Term {
			sort := anySort(w)
			elements := func() []*Term { return repeat(w.IntN(3), func() *Term { return w.constant(sort) }) }
			return w.comparisonFact(sort, w.count(sort), w.count(sort), elements(), elements())
		},
		"tally": func(w *world) *Term {
			sort := anySort(w)
			counts := func() []*Term { return repeat(1+w.IntN(2), func() *Term { return w.count(sort) }) }
			return w.tallyFact(counts(), counts())
		},
		"interval": func(w *world) *Term { return w.intervalFact(number(w), number(w)) },
		"subset": func(w *world) *Term {
			first, _ := w.subsetFact(w.count(domain))
			second, _ := w.subsetFact(w.count(domain))
			return w.And(first, second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			eachWorld(t, 300, func(w *world) bool {
				f := fact(w)
				if !w.holds(f) {
					w.refute(t, "the fact is false", f)
				}
				return f != w.True
			})
		})
	}
}

// TestRandomFiniteness looks for a distant solution of each formula that is said to have finitely many.
func TestRandomFiniteness(t *testing.T) {
	const distant = 30 // The constants are too small to allow such a solution of a finite set.
	eachWorld(t, 2000, func(w *world) bool {
		w.window = distant + 8
		x, y := w.Variable(Int), w.Variable(Int)
		atoms := func(variables ...*Term) func() *Term {
			sum := func() *Term { return w.sum(1, append(variables, w.constant(Int))...) }
			return func() *Term {
				switch w.IntN(6) {
				case 0:
					return w.InFiniteSet("s", repeat(w.IntN(2), sum), repeat(1+w.IntN(2), sum))
				case 1:
					return w.Equal(sum(), w.Zero)
				case 2:
					return w.AtMost(w.sum(1, variables[0], w.Apply("f", Int, sum())), w.Zero)
				}
				return w.AtMost(sum(), w.Zero)
			}
		}
		member := w.formula(w.IntN(3), func() *Term {
			if w.IntN(2) == 0 {
				return w.Exists([]*Term{y}, w.formula(w.IntN(3), atoms(x, y)))
			}
			return atoms(x)()
		})
		if !w.confines(member, x, []*Term{x}) {
			return false
		}
		for _, w.bound[x] = range []int64{-distant - 1, -distant, distant, distant + 1} {
			if w.holds(member) {
				w.refute(t, "the formula has a distant solution", member)
			}
		}
		return member != w.False
	})
}

// TestRandomSums compares the prover with an enumeration, for linear conditions on three small integers.
func TestRandomSums(t *testing.T) {
	testtier.Long(t)
	open := 0
	eachWorld(t, 400, func(w *world) bool {
		w.window = 3
		variables := repeat(3, func() *Term { return w.Variable(Int) })
		maxFactor := []int64{1, 2, 3, 5, math.MaxInt32 / 2}[w.IntN(5)]
		f := w.And(repeat(2+w.IntN(3), func() *Term {
			return w.formula(w.IntN(2), func() *Term {
				if w.IntN(8) == 0 {
					return w.Equal(w.Modulo(variables[0], w.Number(2+w.Int64N(2))), w.sum(1, variables[1]))
				}
				return w.AtMost(w.sum(maxFactor, variables...), w.Zero)
			})
		})...)
		for _, v := range variables {
			f = w.And(f, w.Between(w.Number(-w.window), v, w.Number(w.window)))
		}
		closed := w.substitute(f, variables, Map(variables, func(*Term) *Term { return w.Apply(w.Fresh("n"), Int) }))
		answer := w.Prove(Query{Hypothesis: closed, Focus: closed, Goal: w.False, MaxWork: 200_000})
		switch impossible := w.forall(variables, w.Not(f)); {
		case answer.Proved && !impossible:
			w.refute(t, "the conditions have a solution", f)
		case answer.Disproved && impossible:
			w.refute(t, "the conditions have no solution", f)
		case impossible && !answer.Proved && maxFactor <= 5:
			open++
		}
		return answer.Proved
	})
	if open > 0 {
		t.Errorf("%d impossible conditions with small factors are not refuted", open)
	}
}

func TestCombinationDoesNotOverflow(t *testing.T) {
	b := NewBuilder(t.Context(), math.MaxInt64)
	for _, weight := range []int64{math.MaxInt32, 1 << 32, math.MaxInt64} {
		err := Catch(func() {
			sum := b.addMultiple(b.One, b.Apply("x", Int), 4)
			b.combinationFact([]*Term{sum}, []int64{weight})
		})
		if err != ErrRange {
			t.Errorf("the weight %d gives %v, want %v", weight, err, ErrRange)
		}
	}
}

func TestParityEndsEarly(t *testing.T) {
	const maxWork = 20_000_000
	b := NewBuilder(t.Context(), math.MaxInt64)
	twice := func(name string) *Term { return b.addMultiple(b.Zero, b.Apply(name, Int), 2) }
	odd := b.Equal(twice("x"), b.Add(twice("y"), b.One))
	if answer := b.Prove(Query{Hypothesis: odd, Focus: odd, Goal: b.False, MaxWork: maxWork}); answer.Disproved || answer.Work > maxWork/20 {
		t.Errorf("the query took %d units of work, and Disproved is %v", answer.Work, answer.Disproved)
	}
}
