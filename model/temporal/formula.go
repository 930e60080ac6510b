// Package temporal represents the temporal formulas of TLA, and prepares them for a
// search for fair cycles.
//
// A formula is built from numbered atoms, whose meaning the model supplies. A state
// atom is true or false in a state. A step atom, such as <<A>>_v, is true or false for a
// step, and it is false for every step that repeats a state.
//
// A search needs the behaviors that satisfy a formula. [Cases] splits the formula into
// conditions on cycles, and [NewTableau] builds an automaton for the rest. [Lasso]
// evaluates a formula by its definition, and shares no code with either.
package temporal

import "slices"

// Op is the outermost operator of a formula.
type Op uint8

// The operators.
const (
	True Op = iota
	False
	State // the state atom Atom
	Step  // the step atom Atom
	Not
	And
	Or
	Always
	Eventually
	Weak   // weak fairness of the step atom Args[1], which is enabled if the state atom Args[0] is true
	Strong // strong fairness, with the same operands
)

// Formula is a temporal formula. It does not change, so formulas may share operands.
type Formula struct {
	Op   Op
	Atom int
	Args []*Formula
}

// New applies an operator.
func New(op Op, args ...*Formula) *Formula { return &Formula{Op: op, Args: args} }

// IsSafety reports whether the form of f shows that every violation has a finite
// counterexample: with its negations moved inward, f has no <> and no fairness.
func (f *Formula) IsSafety() bool {
	type signed struct {
		*Formula
		negated bool
	}
	seen := map[signed]bool{}
	var live func(signed) bool
	live = func(f signed) bool {
		if seen[f] {
			return false
		}
		seen[f] = true
		if f.Op == Weak || f.Op == Strong || f.Op == Eventually && !f.negated || f.Op == Always && f.negated {
			return true
		}
		return slices.ContainsFunc(f.Args, func(arg *Formula) bool { return live(signed{arg, f.negated != (f.Op == Not)}) })
	}
	return !live(signed{f, false})
}

// Conjunct is one part of a property or of a specification's fairness.
type Conjunct struct {
	*Formula
	Text  string // the formula as the specification has it; for Weak and Strong, the action
	Where string // the values of its bound identifiers, as in " for p = 1", or ""
	Ref   string // the file and line
}

// All returns the conjunction of some conjuncts.
func All(conjuncts []Conjunct) *Formula {
	f := New(And)
	for _, c := range conjuncts {
		f.Args = append(f.Args, c.Formula)
	}
	return f
}

// Atoms lists the atoms that some cases use, in ascending order.
type Atoms struct {
	States, Steps []int

	// Enabled maps a step atom to a member of States. If that atom is false in a
	// state, the step atom is false for every step from the state.
	Enabled map[int]int
}

// AtomsOf returns the atoms of the cases.
func AtomsOf(cases []Case) *Atoms {
	a, seen := &Atoms{Enabled: map[int]int{}}, map[*Formula]bool{}
	var visit func(*Formula)
	visit = func(f *Formula) {
		if seen[f] {
			return
		}
		seen[f] = true
		switch f.Op {
		case State:
			a.States = append(a.States, f.Atom)
		case Step:
			a.Steps = append(a.Steps, f.Atom)
		case Weak, Strong:
			a.Enabled[f.Args[1].Atom] = f.Args[0].Atom
		}
		for _, arg := range f.Args {
			visit(arg)
		}
	}
	for _, c := range cases {
		for _, f := range c.conjuncts {
			visit(f)
		}
	}
	slices.Sort(a.States)
	slices.Sort(a.Steps)
	a.States, a.Steps = slices.Compact(a.States), slices.Compact(a.Steps)
	return a
}

// CommonFairness returns the weak and strong fairness conditions that all cases have, and
// whose atoms occur in no other way.
func CommonFairness(cases []Case) (common []Fairness) {
	count, others := map[Fairness]int{}, make([]Case, len(cases))
	for i, c := range cases {
		own := map[Fairness]bool{}
		for _, f := range slices.Concat(c.Weak, c.Strong) {
			if own[f] {
				continue
			}
			if own[f], count[f] = true, count[f]+1; count[f] == len(cases) {
				common = append(common, f)
			}
		}
		others[i].conjuncts = slices.DeleteFunc(slices.Clone(c.conjuncts), func(f *Formula) bool { return f.Op == Weak || f.Op == Strong })
	}
	used, states, steps := AtomsOf(others), map[int]int{}, map[int]int{}
	for f := range count {
		states[f.Enabled]++
		steps[f.Taken]++
	}
	return slices.DeleteFunc(common, func(f Fairness) bool {
		return states[f.Enabled] > 1 || steps[f.Taken] > 1 || slices.Contains(used.States, f.Enabled) || slices.Contains(used.Steps, f.Taken)
	})
}
