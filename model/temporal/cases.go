package temporal

import (
	"errors"
	"slices"
)

// maxCases limits the disjuncts of a formula.
const maxCases = 4096

// ErrTooComplex reports that a formula has too many cases, or that its tableau has too many nodes.
var ErrTooComplex = errors.New("the temporal formula is too complex: it has more than 4096 cases or tableau nodes")

// Literal is an atom or its negation.
type Literal struct {
	Atom    int
	Negated bool
}

// Fairness is a step atom and the state atom that says whether it is enabled.
type Fairness struct{ Enabled, Taken int }

// Case is a conjunction of conditions on a behavior.
type Case struct {
	Weak, Strong []Fairness
	Often        []Literal // states that occur infinitely often
	Stable       []Literal // states to which the behavior eventually keeps
	Taken        []int     // steps that occur infinitely often
	Banned       []int     // steps that occur finitely often

	// Rest holds the other conjuncts. They depend on the start of a behavior,
	// while the conditions above depend only on its cycle.
	Rest []*Formula

	conjuncts []*Formula
}

// Cases splits f into cases. A behavior satisfies f if and only if it satisfies one of them.
func Cases(f *Formula) ([]Case, error) {
	disjuncts, err := disjunctsOf(newNormalizer().normal(f, false))
	cases := make([]Case, len(disjuncts))
	for i, conjuncts := range disjuncts {
		cases[i].conjuncts = conjuncts
		for _, c := range conjuncts {
			cases[i].add(c)
		}
	}
	return cases, err
}

// disjunctsOf returns the disjunctive normal form of f. It does not enter temporal operators.
func disjunctsOf(f *Formula) (all [][]*Formula, err error) {
	switch f.Op {
	case False:
		return nil, nil
	case True:
		return [][]*Formula{nil}, nil
	case And:
		all = [][]*Formula{nil}
	case Or:
	default:
		return [][]*Formula{{f}}, nil
	}
	for _, arg := range f.Args {
		parts, err := disjunctsOf(arg)
		switch {
		case err != nil:
			return nil, err
		case f.Op == Or && len(all)+len(parts) <= maxCases:
			all = append(all, parts...)
		case f.Op == And && len(all)*len(parts) <= maxCases:
			all = crossProduct(all, parts)
		default:
			return nil, ErrTooComplex
		}
	}
	return all, nil
}

func crossProduct(left, right [][]*Formula) (all [][]*Formula) {
	for _, a := range left {
		for _, b := range right {
			all = append(all, slices.Concat(a, b))
		}
	}
	return all
}

// literalOf returns f as a literal of an atom of the given kind, if it is one.
func literalOf(f *Formula, kind Op) (Literal, bool) {
	if f.Op == Not {
		return Literal{f.Args[0].Atom, true}, f.Args[0].Op == kind
	}
	return Literal{Atom: f.Atom}, f.Op == kind
}

func (c *Case) add(f *Formula) {
	switch f.Op {
	case Weak:
		c.Weak = append(c.Weak, Fairness{f.Args[0].Atom, f.Args[1].Atom})
		return
	case Strong:
		c.Strong = append(c.Strong, Fairness{f.Args[0].Atom, f.Args[1].Atom})
		return
	case Always, Eventually:
		if f.Args[0].Op == duals[f.Op] && c.addRecurrence(f.Op == Always, f.Args[0].Args[0]) {
			return
		}
	}
	c.Rest = append(c.Rest, f)
}

// addRecurrence adds []<>f if often is set, and otherwise <>[]f. It fails if f is not a literal.
func (c *Case) addRecurrence(often bool, f *Formula) bool {
	state, isState := literalOf(f, State)
	step, isStep := literalOf(f, Step)
	switch {
	case isState && often:
		c.Often = append(c.Often, state)
	case isState:
		c.Stable = append(c.Stable, state)
	case isStep && often && !step.Negated:
		c.Taken = append(c.Taken, step.Atom)
	case isStep && !often && step.Negated:
		c.Banned = append(c.Banned, step.Atom)
	default:
		return false
	}
	return true
}

// Prefix describes a Rest that needs no tableau: from some state that satisfies Trigger,
// every state satisfies Keep. Unless Later is set, that state is the first.
type Prefix struct {
	Later         bool
	Trigger, Keep []Literal
}

// Prefix returns the Rest as a Prefix, if it has that form. The negations of <>P and of
// P ~> Q have it.
func (c *Case) Prefix() (p Prefix, ok bool) {
	conjuncts := c.Rest
	if len(conjuncts) == 1 && conjuncts[0].Op == Eventually {
		if p.Later, conjuncts = true, conjuncts[0].Args; conjuncts[0].Op == And {
			conjuncts = conjuncts[0].Args
		}
	}
	for _, f := range conjuncts {
		list := &p.Trigger
		if f.Op == Always {
			list, f = &p.Keep, f.Args[0]
		}
		literal, ok := literalOf(f, State)
		if !ok {
			return p, false
		}
		*list = append(*list, literal)
	}
	return p, true
}
