package temporal

import "slices"

// Lasso is a behavior with the positions 0 to Length-1. Position Loop follows the last.
type Lasso struct {
	Length, Loop int

	// State evaluates a state atom at a position, and Step evaluates a step atom
	// for the step that leaves a position.
	State, Step func(atom, position int) bool

	values map[*Formula][]bool
}

// Holds reports whether the behavior satisfies f.
func (l *Lasso) Holds(f *Formula) bool { return l.Values(f)[0] }

// Values returns the truth of f for the suffix that starts at each position.
func (l *Lasso) Values(f *Formula) []bool {
	if l.values == nil {
		l.values = map[*Formula][]bool{}
	}
	if l.values[f] == nil {
		values := make([]bool, l.Length)
		for i := l.Length - 1; i >= 0; i-- {
			values[i] = l.at(f, i, values)
		}
		l.values[f] = values
	}
	return l.values[f]
}

// at evaluates f at position i, given its values at the later positions.
func (l *Lasso) at(f *Formula, i int, values []bool) bool {
	some := func(value bool) bool {
		return slices.ContainsFunc(f.Args, func(arg *Formula) bool { return l.Values(arg)[i] == value })
	}
	inCycle := func(arg int, value bool) bool { return slices.Contains(l.Values(f.Args[arg])[l.Loop:], value) }
	switch last := i == l.Length-1; {
	case f.Op == State:
		return l.State(f.Atom, i)
	case f.Op == Step:
		return l.Step(f.Atom, i)
	case f.Op == Not:
		return some(false)
	case f.Op == And:
		return !some(false)
	case f.Op == Or:
		return some(true)
	case f.Op == Always && last:
		return !inCycle(0, false)
	case f.Op == Always:
		return values[i+1] && some(true)
	case f.Op == Eventually && last:
		return inCycle(0, true)
	case f.Op == Eventually:
		return values[i+1] || some(true)
	case f.Op == Weak && last:
		return inCycle(0, false) || inCycle(1, true)
	case f.Op == Strong && last:
		return !inCycle(0, true) || inCycle(1, true)
	case !last:
		return values[i+1]
	}
	return f.Op == True
}
