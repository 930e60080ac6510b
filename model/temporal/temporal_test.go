package temporal

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
)

func atom(kind Op, n int) *Formula { return &Formula{Op: kind, Atom: n} }

func randomFormula(r *rand.Rand, depth int) *Formula {
	if depth == 0 {
		return atom(State, r.IntN(2))
	}
	operand := func() *Formula { return randomFormula(r, r.IntN(depth)) }
	switch op := []Op{Not, And, Or, Always, Always, Eventually, Eventually, Step, Weak, Strong}[r.IntN(10)]; op {
	case And, Or:
		return New(op, operand(), operand())
	case Step:
		return New(Eventually, atom(Step, r.IntN(2)))
	case Weak, Strong:
		return New(op, atom(State, r.IntN(2)), atom(Step, r.IntN(2)))
	default:
		return New(op, operand())
	}
}

func randomLasso(r *rand.Rand) *Lasso {
	n, states, steps := 1+r.IntN(4), r.Uint32(), r.Uint32()
	return &Lasso{Length: n, Loop: r.IntN(n),
		State: func(atom, i int) bool { return states>>(2*i+atom)&1 == 1 },
		Step:  func(atom, i int) bool { return steps>>(2*i+atom)&1 == 1 }}
}

// accepts reports whether some run of the tableau on the lasso is accepting.
func accepts(t *Tableau, l *Lasso) bool {
	type pair struct{ position, node int }
	fits := func(p pair) bool {
		n := t.Nodes[p.node]
		return !slices.ContainsFunc(n.State, func(a Literal) bool { return l.State(a.Atom, p.position) == a.Negated }) &&
			!slices.ContainsFunc(n.Step, func(a Literal) bool { return l.Step(a.Atom, p.position) == a.Negated })
	}
	reach := func(position int, nodes []int) map[pair]bool {
		seen := map[pair]bool{}
		var visit func(int, []int)
		visit = func(position int, nodes []int) {
			if position == l.Length {
				position = l.Loop
			}
			for _, q := range nodes {
				if p := (pair{position, q}); !seen[p] && fits(p) {
					seen[p] = true
					visit(position+1, t.Nodes[q].Next)
				}
			}
		}
		visit(position, nodes)
		return seen
	}
	after := map[pair]map[pair]bool{}
	for p := range reach(0, t.Initial) {
		after[p] = reach(p.position+1, t.Nodes[p.node].Next)
	}
	for p := range after {
		fulfilled := map[int]bool{}
		for other := range after[p] {
			for e := range t.Eventualities {
				if after[other][p] && !slices.Contains(t.Nodes[other.node].Postponed, e) {
					fulfilled[e] = true
				}
			}
		}
		if after[p][p] && len(fulfilled) == t.Eventualities {
			return true
		}
	}
	return false
}

// satisfies evaluates a case as a search does.
func satisfies(t *testing.T, c Case, l *Lasso) bool {
	inCycle := func(eval func(int, int) bool, a Literal) (found bool) {
		for i := l.Loop; i < l.Length; i++ {
			found = found || eval(a.Atom, i) != a.Negated
		}
		return found
	}
	ok := true
	for _, f := range c.Weak {
		ok = ok && (inCycle(l.State, Literal{f.Enabled, true}) || inCycle(l.Step, Literal{Atom: f.Taken}))
	}
	for _, f := range c.Strong {
		ok = ok && (!inCycle(l.State, Literal{Atom: f.Enabled}) || inCycle(l.Step, Literal{Atom: f.Taken}))
	}
	for _, a := range c.Often {
		ok = ok && inCycle(l.State, a)
	}
	for _, a := range c.Stable {
		ok = ok && !inCycle(l.State, Literal{a.Atom, !a.Negated})
	}
	for _, a := range c.Taken {
		ok = ok && inCycle(l.Step, Literal{Atom: a})
	}
	for _, a := range c.Banned {
		ok = ok && !inCycle(l.Step, Literal{Atom: a})
	}
	tableau, err := NewTableau(c.Rest)
	if err != nil {
		t.Fatal(err)
	}
	return ok && accepts(tableau, l)
}

func TestCasesAndTableauAgreeWithTheDefinitions(t *testing.T) {
	r, satisfied := rand.New(rand.NewPCG(1, 2)), 0
	const trials = 3000
	for trial := range trials {
		f, l := randomFormula(r, 4), randomLasso(r)
		cases, err := Cases(f)
		if err != nil {
			t.Fatal(err)
		}
		got := slices.ContainsFunc(cases, func(c Case) bool { return satisfies(t, c, l) })
		if want := l.Holds(f); got != want {
			t.Fatalf("trial %d: the cases give %v, but the definitions give %v", trial, got, want)
		}
		if got {
			satisfied++
		}
	}
	if satisfied < trials/4 || satisfied > trials*3/4 {
		t.Errorf("%d of %d formulas are satisfied; the trials are one-sided", satisfied, trials)
	}
}

func TestLargeFormulasAreRefused(t *testing.T) {
	choices, eventualities := New(And), []*Formula{}
	for i := range 40 {
		choices.Args = append(choices.Args, New(Or, New(Always, atom(State, 2*i)), New(Always, atom(State, 2*i+1))))
		eventualities = append(eventualities, New(Eventually, atom(State, i)))
	}
	if _, err := Cases(choices); !errors.Is(err, ErrTooComplex) {
		t.Errorf("Cases returned %v", err)
	}
	if _, err := NewTableau(eventualities); !errors.Is(err, ErrTooComplex) {
		t.Errorf("NewTableau returned %v", err)
	}
}

func TestRedundantOperatorsNeedNoTableau(t *testing.T) {
	often := New(Always, New(Eventually, atom(State, 0)))
	stable := New(Eventually, New(Always, atom(State, 1)))
	cases, err := Cases(New(Always, New(Eventually, New(And, New(Eventually, often), stable))))
	if err != nil || len(cases) != 1 || len(cases[0].Rest) != 0 || len(cases[0].Often) != 1 || len(cases[0].Stable) != 1 {
		t.Errorf("Cases returned %+v, %v", cases, err)
	}
}
