package tla

// This file tells which actions are impossible on purpose, so that a report need not warn about them.
// It reads only the formula and the constants, and is asked only about actions that a search never took.

import (
	"maps"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// Beyond these limits, an action counts as not switched off.
const (
	maxSwitchVisits   = 2000    // expressions, for one action
	maxSwitchWork     = 1 << 24 // of the evaluator, for all actions
	maxSwitchElements = 16      // of a set whose elements are tried one by one
)

// isPlusCalTermination reports whether an action is the step that a PlusCal translation takes once every process is done.
func (s *Spec) isPlusCalTermination(action *ir.Expr) bool {
	if action.Op == ir.Call {
		action = action.Def.Body
	}
	stutters := action.Op == ir.And && len(action.Args) == 2 && action.Args[0].Level == ir.StateLevel && action.Args[1].Op == ir.Unchanged
	isDone := func(e *ir.Expr) bool { return e.Op == ir.String && e.Text == "Done" }
	hasTranslation := func(f ir.Source) bool { return f.HasAlgorithm && f.Path == action.Span.Position().File }
	return stutters && ir.Contains(action.Args[0], isDone) && slices.ContainsFunc(s.resolved.Sources, hasTranslation)
}

// isEditedAction reports whether s is a copy of a built-in module, and the user has added or changed an action or a definition that it uses.
func (s *Spec) isEditedAction(name string) bool {
	s = s.asWritten()
	switch original := s.original(); {
	case original == nil:
		return false
	case original.Err != nil:
		return true
	}
	var calls []*ir.Expr
	ir.Walk(s.resolved.Next.Expr, func(e *ir.Expr) bool {
		if e.Op == ir.Call && e.Def.Name == name {
			calls = append(calls, e)
		}
		return true
	})
	return calls == nil || s.changedAmong(s.origin.spec, usedDefinitions(nil, calls...)) != nil
}

// switches decides whether the constants rule out an action, whatever the state.
type switches struct {
	w       *worker
	initial eval.State

	// These fields concern the current action.
	uses   []*ir.Expr
	leads  map[*ir.Expr]bool // the expressions with a path to a use
	visits int
}

// known has the parameters and bound identifiers whose values depend only on constants.
type known map[*ir.Param]value.Value

func (k known) with(p *ir.Param, v value.Value) known {
	inner := known{}
	maps.Copy(inner, k)
	if inner[p] = v; v == value.None {
		delete(inner, p)
	}
	return inner
}

func (s *Spec) newSwitches() *switches {
	x := &switches{w: &worker{spec: s, muted: true, silent: true}}
	x.w.setInterrupt(func() bool { return x.w.work() > maxSwitchWork })
	if effects, _ := effectsOf(s.program.Behavior()[0]); effects == 0 {
		// After an error, only the bounds that are zero are recognized.
		_ = x.w.machine(0).Init(func(s eval.State) bool { x.initial = slices.Clone(s); return false })
	}
	return x
}

// rulesOut reports whether the constants rule out every step that passes through one of the uses.
func (x *switches) rulesOut(graph *eval.CallGraph, uses []*ir.Expr) bool {
	x.uses, x.leads, x.visits = uses, graph.PathsTo(uses), 0
	return !x.allows(x.w.spec.resolved.Next.Expr, nil, true)
}

// allows reports whether e may be true. If needsUse is set, the step must pass through a use.
func (x *switches) allows(e *ir.Expr, k known, needsUse bool) bool {
	needsUse = needsUse && !slices.Contains(x.uses, e)
	if needsUse && !x.leads[e] {
		return false
	}
	if x.visits++; x.visits > maxSwitchVisits {
		return true
	}
	if v := x.constant(e, k); v != value.None {
		return v != value.False
	}
	switch e.Op {
	case ir.And:
		leading := slices.DeleteFunc(slices.Clone(e.Args), func(a *ir.Expr) bool { return !x.leads[a] })
		return !slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return !x.allows(a, k, needsUse && len(leading) == 1 && x.leads[a]) })
	case ir.Or, ir.Let:
		return slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return x.allows(a, k, needsUse) })
	case ir.If, ir.Case:
		return x.allowsArm(e.Args, k, needsUse)
	case ir.Implies:
		return x.allowsArm(append(slices.Clip(e.Args), &ir.Expr{Op: ir.Bool, Int: 1, Span: e.Span}), k, needsUse)
	case ir.Exists:
		return x.allowsInstance(e, e.Bounds, k, needsUse)
	case ir.BoxAction, ir.AngleAction:
		return e.Op == ir.BoxAction && !needsUse || x.allows(e.Args[0], k, needsUse)
	case ir.In:
		return x.constant(e.Args[1], k) != value.EmptySet
	case ir.Call:
		inner := k
		for i, p := range e.Def.Params {
			inner = inner.with(p, x.constant(e.Args[i], k))
		}
		return e.Def.Recursive || x.allows(e.Def.Body, inner, needsUse)
	}
	return !x.isExhaustedBound(e, k)
}

func (x *switches) allowsArm(arms []*ir.Expr, k known, needsUse bool) bool {
	for ; len(arms) > 1; arms = arms[2:] {
		if x.allows(arms[0], k, false) && x.allows(arms[1], k, needsUse) {
			return true
		}
		if x.constant(arms[0], k) == value.True {
			return false
		}
	}
	return len(arms) == 1 && x.allows(arms[0], k, needsUse)
}

// allowsInstance tries the elements of a small constant set, unless the body is false for any value.
func (x *switches) allowsInstance(exists *ir.Expr, bounds []ir.Bound, k known, needsUse bool) bool {
	if len(bounds) == 0 {
		return x.allows(exists.Args[0], k, needsUse)
	}
	b, h, inner := bounds[0], x.w.heap(), k
	for _, p := range b.Params {
		inner = inner.with(p, value.None)
	}
	set := x.constant(b.Set, k)
	if set == value.EmptySet || !x.allowsInstance(exists, bounds[1:], inner, needsUse) {
		return false
	}
	elements, _ := h.Explicit(set)
	if b.Tuple || len(elements) == 0 || len(elements) > maxSwitchElements {
		return true
	}
	return slices.ContainsFunc(elements, func(v value.Value) bool {
		return x.allowsInstance(exists, bounds[1:], inner.with(b.Params[0], v), needsUse)
	})
}

// isExhaustedBound recognizes a guard such as crashes < MaxCrashes or crashesLeft > 0, if a constant sets
// the bound, and the bound is zero or is reached from the start.
func (x *switches) isExhaustedBound(guard *ir.Expr, k known) bool {
	var count, bound *ir.Expr
	switch guard.Text {
	case "Naturals!<", `Naturals!\leq`:
		count, bound = guard.Args[0], guard.Args[1]
	case "Naturals!>", `Naturals!\geq`:
		count, bound = guard.Args[1], guard.Args[0]
	default:
		return false
	}
	isStrict := guard.Text == "Naturals!<" || guard.Text == "Naturals!>"
	switch limit := x.constant(bound, k); {
	case limit == value.None && !x.isBudget(bound), limit != value.None && !namesConstants(bound):
		return false
	case isStrict && limit == x.w.heap().Int(0):
		return true
	case limit != value.None && x.isBudget(count): // The count may start at the bound, whatever its value is.
		return false
	}
	return x.initial != nil && x.evaluate(guard, k, x.initial) == value.False
}

// isBudget reports whether e is a variable, or a part of one, that the initial predicate fills with named constants.
func (x *switches) isBudget(e *ir.Expr) bool {
	v := variableOf(e)
	return v != nil && ir.Contains(x.w.spec.resolved.Init.Expr, func(eq *ir.Expr) bool {
		return eq.Op == ir.Eq && variableOf(eq.Args[0]) == v && namesConstants(eq.Args[1])
	})
}

// variableOf returns the variable of an expression such as v, v[i] or v.field, or nil.
func variableOf(e *ir.Expr) *ir.Variable {
	for e.Op == ir.Apply || e.Op == ir.Field || e.Op == ir.Substituted {
		e = e.Args[0]
	}
	return e.Var
}

// namesConstants reports whether e takes its value from a name instead of a literal. In a record or function, every value must.
func namesConstants(e *ir.Expr) bool {
	if e.Op == ir.Record || e.Op == ir.Function {
		return !slices.ContainsFunc(e.Args, func(part *ir.Expr) bool { return !namesConstants(part) })
	}
	return ir.Contains(e, func(part *ir.Expr) bool { return part.Op == ir.Call })
}

// constant returns the value of e if only constants decide it, and otherwise value.None.
func (x *switches) constant(e *ir.Expr, k known) value.Value {
	if !isConstantLevel(e) {
		return value.None
	}
	return x.evaluate(e, k, nil)
}

// isConstantLevel reports whether e is a value that depends only on constants and on the identifiers around it.
func isConstantLevel(e *ir.Expr) bool {
	return e != nil && e.Level == ir.ConstantLevel && e.Op != ir.Lambda
}

func (x *switches) evaluate(e *ir.Expr, k known, state eval.State) value.Value {
	return x.w.spec.knownValue(x.w.machine(0), e, k, state)
}

// knownValue returns value.None if e has effects, fails, or needs an unknown identifier.
func (s *Spec) knownValue(m *eval.Machine, e *ir.Expr, k known, state eval.State) value.Value {
	var bindings []eval.Binding
	for p, v := range k {
		bindings = append(bindings, eval.Binding{Param: p, Value: v})
	}
	code, err := s.program.PlainFormula(e, bindings...)
	if err != nil || e.Level > ir.StateLevel {
		return value.None
	}
	if effects, _ := effectsOf(code); effects != 0 {
		return value.None
	}
	v, err := m.Value(code, state, nil)
	if err != nil {
		return value.None
	}
	return v
}
