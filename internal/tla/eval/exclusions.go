package eval

// This file finds the instances of an action that a guard or a quantifier around it excludes.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// Exclusion is a false guard around an action, or a quantifier that has tried all its values. It concerns
// the instances that agree with Args, in which value.None stands for any value.
type Exclusion struct {
	Attempt
	Quantifier bool
}

// Exclusions asks Machine.AttemptsWith for the exclusions of one action.
type Exclusions struct {
	Action string
	// Evaluate returns the value of an argument, or value.None. It must use another Machine.
	Evaluate func(*ir.Expr, []Binding) value.Value
	// Visit receives an inner exclusion before those around it.
	Visit func(Exclusion)
}

// A site is an occurrence of an action in the next-state relation.
type site struct {
	action int
	args   []*environment
}

// A gate is a guard or a quantifier outside the actions.
type gate struct {
	sites      []site         // those that it can disable
	quantified []*environment // the identifiers of the quantifiers around it
	quantifier bool
}

// quantify adds the identifiers of a quantifier until the result is called. The receiver may be nil.
func (ps *probes) quantify(identifiers []*environment) (leave func()) {
	if ps == nil {
		return func() {}
	}
	outer := ps.quantified
	ps.quantified = slices.Concat(outer, identifiers)
	return func() { ps.quantified = outer }
}

// noteExclusions visits the exclusions of the gate n. It omits a site if the gate fixes only a part of an
// argument, because it cannot tell which instances that concerns.
func (m *Machine) noteExclusions(n *node, g gate) {
	wanted := m.observer.exclusions
sites:
	for _, s := range g.sites {
		if m.program.actions[s.action].Name != wanted.Action {
			continue
		}
		x := Exclusion{Attempt{Step: Step{Action: s.action, Name: wanted.Action}}, g.quantifier}
		for _, entry := range s.args {
			v, depends := m.valueAtGate(entry.arg, g)
			if v == value.None && depends {
				continue sites
			}
			x.Args = append(x.Args, Named{entry.param.Name, v, entry.param})
		}
		m.recordFalse(&x.Attempt, n)
		wanted.Visit(x)
	}
}

// valueAtGate returns the value of an argument, or value.None if it is not known at g.
// It also reports whether the argument depends on a quantifier around g.
func (m *Machine) valueAtGate(arg *argument, g gate) (_ value.Value, depends bool) {
	if arg.expr == nil {
		i := slices.IndexFunc(g.quantified, func(e *environment) bool { return e.arg == arg })
		if i >= 0 {
			if named := m.boundValues(m.unit, scope{env: &environment{param: g.quantified[i].param, arg: arg}}); named != nil {
				return named[0].Value, true
			}
		}
		return value.None, i >= 0
	}
	var bindings []Binding
	known := true
	ir.Walk(arg.expr, func(e *ir.Expr) bool {
		if e.Op != ir.ParamRef {
			return true
		}
		if inner := arg.scope.env.lookup(e.Param); inner != nil {
			v, uses := m.valueAtGate(inner, g)
			bindings, known, depends = append(bindings, Binding{Param: e.Param, Value: v}), known && v != value.None, depends || uses
		}
		return true
	})
	if !known || arg.arity > 0 {
		return value.None, depends
	}
	return m.observer.exclusions.Evaluate(arg.expr, bindings), depends
}
