package reference

import (
	"slices"

	"mc/internal/tla/syntax"
)

// A solver finds the solutions of an action in TLC's order. Trying every value of a
// variable is simpler, but the order decides whether an action has an evaluation error.
type solver struct {
	step
	primed    bool // the solver assigns the variables of next, not those of now
	variables int  // the number of assignments that complete a state, or -1 within ENABLED
}

func (s solver) target() *state {
	if s.primed {
		return s.next
	}
	return s.now
}

// unassigned returns the variable that t stands for, if the solver can still assign it.
func (s solver) unassigned(t *term) (k key, ok bool) {
	if t = t.unfold(); s.primed {
		if t.op != "'" {
			return k, false
		}
		t = t.args[0].unfold()
	}
	if t.op != "name" {
		return k, false
	}
	k.variable = t.names[0]
	return k, s.target().values[k] == nil
}

func (s solver) choices(from any) set {
	if _, ok := from.(infinite); ok && s.variables < 0 { // A proof does not cut a set within ENABLED.
		panic(unspecified{})
	}
	if _, ok := from.(infinite); ok && s.primed {
		s.next.cut = true
	} else if ok {
		s.now.cut = true
	}
	return choices(from)
}

// solve calls found for each solution of t until found returns true, and reports whether it did.
func (s solver) solve(t *term, found func() bool) bool {
	if len(s.target().values) == s.variables {
		return s.holds(t) && found()
	}
	switch t = t.unfold(); t.op {
	case syntax.And:
		return s.solveAll(t.args, found)
	case syntax.Or:
		return slices.ContainsFunc(t.args, func(a *term) bool { return s.solve(a, found) })
	case `\E`:
		return slices.ContainsFunc(s.choices(s.eval(t.args[0])), func(v any) bool { return s.solve(t.instance(v), found) })
	case `\A`:
		instances := transform(as[set](s.eval(t.args[0])), t.instance)
		slices.Reverse(instances[min(1, len(instances)):]) // TLC takes the first, and the others from last to second.
		return s.solveAll(instances, found)
	case "IF":
		if s.holds(t.args[0]) {
			return s.solve(t.args[1], found)
		}
		return s.solve(t.args[2], found)
	case "=>":
		return s.solve(apply("IF", t.args[0], t.args[1], literal(true)), found)
	case "UNCHANGED":
		if operand := t.args[0].unfold(); operand.op == "tuple" {
			return s.solveAll(transform(operand.args, func(a *term) *term { return apply(t.op, a) }), found)
		}
		return s.solve(apply("=", apply("'", t.args[0]), t.args[0]), found)
	case "=", `\in`, `\subseteq`:
		k, ok := s.unassigned(t.args[0])
		if !ok {
			break
		}
		values := s.eval(t.args[1])
		switch t.op {
		case "=":
			values = set{values}
		case `\subseteq`:
			values = subsets(values)
		}
		defer delete(s.target().values, k)
		return slices.ContainsFunc(s.choices(values), func(v any) bool {
			s.target().values[k] = v
			return found()
		})
	}
	return s.holds(t) && found()
}

func (s solver) solveAll(conjuncts []*term, found func() bool) bool {
	if len(conjuncts) == 0 {
		return found()
	}
	return s.solve(conjuncts[0], func() bool { return s.solveAll(conjuncts[1:], found) })
}
