package induction

// This file builds a state that can be each state of the inductive invariant.

import (
	"cmp"
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// A typeKey identifies a type condition independently of its position.
type typeKey struct {
	variable *ir.Variable
	text     string
}

// A cutType is a choice from an infinite set on which the candidate state depends.
type cutType struct {
	name      string
	condition *ir.Expr // x \in S or x \subseteq S; nil if it cannot be evaluated in another state
	scope     *scope

	// A type from pointwise.go has these fields instead of a condition.
	variable *ir.Variable
	derived  *term
}

// A generator decides which conjuncts of the inductive invariant may assign variables.
type generator struct {
	permitted  map[typeKey]bool      // the type conditions that may use the bounds
	postponed  []typeKey             // the others that the last run has met
	dependent  map[*ir.Variable]bool // in the last run, an assignment to the variable had to wait for another variable
	lastResort bool                  // an assignment may have a doubt, and \E may use the bounds
	cutTypes   []cutType
}

// candidate runs the inductive invariant like an initial predicate. The outcome can be each
// state within the bounds that satisfies the invariant, and maybe others.
//
// The order of the conjuncts must not matter. So candidate repeats the run while that assigns
// more variables, and only then permits one more type condition to use the bounds.
//
// A variable that the invariant does not assign is free. It gets a placeholder, which stands
// for every value as long as no formula reads the variable.
func (e *encoder) candidate(invariant *ir.Expr) outcome {
	e.mode, e.permitted = generating, map[typeKey]bool{}
	o, conjuncts := outcome{yes, e.emptyState()}, analysis.Conjuncts(invariant)
	for more, derived := true, false; more && !o.isComplete(); {
		e.postponed, e.dependent = nil, map[*ir.Variable]bool{}
		outcomes := only(o.when, o.state)
		for _, x := range conjuncts {
			outcomes = e.then(outcomes, func(assigned *state) []outcome {
				if assigned.lacksVariableOf(x) && !e.mayAssign(x, nil, assigned) {
					return only(yes, assigned)
				}
				return e.act(x, nil, assigned)
			})
		}
		if outcomes == nil {
			return outcome{no, o.state}
		}
		more = outcomes[0].countAssigned() > o.countAssigned() || e.permitMore()
		if outcomes[0].state != o.state {
			o = outcomes[0]
		}
		if e.lastResort && !derived {
			o, derived = e.assignDerived(invariant, o), true
		}
	}
	o.state = &state{slices.Clone(o.variables)}
	for _, v := range e.spec.Declared {
		if o.variables[v.Index].when == no && e.doubt == no {
			e.free[v], o.variables[v.Index] = true, option{yes, e.constant(e.heap.String("any value"))}
		}
	}
	return o
}

// permitMore lets the next run make an assignment that the last one could not. It reports whether there may be one.
func (g *generator) permitMore() bool {
	switch {
	case len(g.postponed) > 0:
		g.permitted[slices.MinFunc(g.postponed, func(a, b typeKey) int {
			return cmp.Or(cmp.Compare(bitOf(g.dependent[a.variable]), bitOf(g.dependent[b.variable])),
				cmp.Compare(a.variable.Index, b.variable.Index), cmp.Compare(a.text, b.text))
		})] = true
	case g.lastResort:
		return false
	default:
		g.lastResort = true
	}
	return true
}

// permits reports whether the type condition x may choose v from an infinite set. Otherwise, it postpones x.
func (e *encoder) permits(v *ir.Variable, x *ir.Expr, s *scope) bool {
	const maxText = 1000
	if key := (typeKey{v, x.Span.Summary(maxText)}); !e.permitted[key] {
		e.postponed, e.readsUnassigned = append(e.postponed, key), true
		return false
	}
	if dependsOnInputs(s) {
		x = nil
	}
	e.cutTypes = append(e.cutTypes, cutType{name: v.Name, condition: x, scope: s})
	return true
}

// dependsOnInputs reports whether some identifier is bound to a value that is not a constant.
func dependsOnInputs(s *scope) bool {
	for ; s != nil; s = s.Outer {
		if v := s.Data.value; v != nil && !v.isConstant() || s.Def == nil && dependsOnInputs(s.Home) {
			return true
		}
	}
	return false
}

func (s *state) countAssigned() (n int) {
	for _, x := range s.variables {
		n += int(bitOf(x.when == yes))
	}
	return n
}

// lacksVariableOf reports whether x mentions a variable that may have no value in s.
func (s *state) lacksVariableOf(x *ir.Expr) bool {
	return analysis.Contains(x, func(x *ir.Expr) bool { return x.Op == ir.Var && s.variables[x.Var.Index].when != yes })
}

// mayAssign reports whether a run of the state predicate x may add an assignment to a state.
func (e *encoder) mayAssign(x *ir.Expr, s *scope, assigned *state) bool {
	e.spend()
	switch x, s = e.resolved(x, s); x.Op {
	case ir.Eq, ir.In, ir.SubsetEq:
		v := s.Target(x.Args[0], true)
		return v != nil && assigned.variables[v.Index].when != yes
	case ir.And, ir.Or, ir.Implies, ir.If, ir.Case, ir.Exists, ir.Forall:
		s = e.withUnknown(x.Bounds, s)
		return slices.ContainsFunc(x.Args, func(operand *ir.Expr) bool { return e.mayAssign(operand, s, assigned) })
	}
	return x.Op == ir.Call // of a recursive operator
}

// withUnknown returns a scope in which the identifiers of the bounds have no value.
func (e *encoder) withUnknown(bounds []ir.Bound, s *scope) *scope {
	for _, b := range bounds {
		for _, p := range b.Params {
			s = s.With(p, binding{value: e.void})
		}
	}
	return s
}

// refuseFree stops the job if a variable is free. The evaluator cannot decide a state then,
// because it might read the placeholder.
func (e *encoder) refuseFree() {
	for _, v := range e.spec.Declared {
		switch {
		case !e.free[v]:
		case len(e.classes) > 0:
			panic(stop{errAsymmetric})
		default:
			panic(stop{unrestricted(v)})
		}
	}
}

func unrestricted(v *ir.Variable) error {
	return source.Errorf(source.Unsupported, v.Span, "the inductive invariant does not give the possible values of the variable %s", v.Name).
		WithRemedy(`add a conjunct of the form %s \in S or %[1]s \subseteq S, as in a type invariant`, v.Name)
}

// generate is act for a part of the inductive invariant. It may ignore any part that assigns
// nothing, because the hypothesis of each obligation has the whole invariant.
func (e *encoder) generate(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	if assigned.isComplete() {
		return only(yes, assigned)
	}
	cutTypes := len(e.cutTypes)
	// The frame is new, so readsUnassigned is false.
	doubt := e.capture(func() { outcomes = e.takeApart(x, s, assigned) })
	early := e.readsUnassigned
	e.readsUnassigned = false
	switch {
	case early:
	case len(outcomes) == 1 && outcomes[0].state == assigned:
		return only(e.or(outcomes[0].when, doubt), assigned)
	case e.lastResort || !e.canReach(doubt):
		e.doubt = e.or(e.doubt, doubt)
		return outcomes
	}
	e.cutTypes = e.cutTypes[:cutTypes]
	return only(yes, assigned)
}
