package eval

// This file finds the inner actions of an Action, such as A and B in IF x > 0 THEN A ELSE B.
// Only generated tests use their names. Searches, traces and proofs use the name of the Action.

import (
	"slices"

	"mc/internal/tla/ir"
)

// InnerActions returns the names that DescribeInner can report for each of the Actions.
func (p *Program) InnerActions() ([][]string, error) {
	if p.inner == nil {
		return nil, nil
	}
	u, err := p.inner()
	if err != nil {
		return nil, err
	}
	return u.generator.lowerer.inner.names, nil
}

// DescribeInner is like Describe, but the Subaction of each step is its inner action.
func (m *Machine) DescribeInner(s State, yield func(step Step, successor State) bool) error {
	u, err := m.program.inner()
	if err != nil {
		return err
	}
	m.yield = func(_ int, successor State) bool { return yield(m.describe(m.step), successor) }
	_, err = m.execute(u, u.test, s, nil)
	return err
}

// innerActions is the state of a lowerer that names inner actions.
type innerActions struct {
	root    *ir.Expr
	calls   map[*ir.Def]int // the number of places that use each definition as an action
	choices map[*ir.Expr]choice
	names   [][]string // by action
}

func (p *Program) newInnerActions() *innerActions {
	in := &innerActions{p.spec.Next.Expr, map[*ir.Def]int{}, map[*ir.Expr]choice{}, make([][]string, len(p.actions))}
	ir.Walk(in.root, func(e *ir.Expr) bool {
		if e.Op == ir.Call {
			in.calls[e.Def]++
		}
		return e.Level >= ir.ActionLevel
	})
	return in
}

// A choice describes the alternatives of an action.
type choice struct {
	parts   []*ir.Expr // the operands that contain the alternatives
	defs    []*ir.Def  // the definitions that the alternatives call
	several bool       // the expression, or its one definition, has several named alternatives
	unnamed bool       // an alternative changes a variable without calling a definition
}

// hasEffect reports whether a conjunct is more than a guard or UNCHANGED.
func (in *innerActions) hasEffect(e *ir.Expr) bool {
	c := in.choiceOf(e)
	return c.unnamed || len(c.defs) > 0
}

func (in *innerActions) choiceOf(e *ir.Expr) choice {
	c, known := in.choices[e]
	if known || e.Level < ir.ActionLevel || isUnchanged(e) {
		return c
	}
	switch {
	case isNamedAction(e):
		if in.hasEffect(e.Def.Body) {
			c = choice{defs: []*ir.Def{e.Def}, several: in.choiceOf(e.Def.Body).several}
		}
	case e.Op == ir.Or, e.Op == ir.Exists, e.Op == ir.Let, e.Op == ir.If, e.Op == ir.Case:
		c.parts = e.Args
	case e.Op == ir.And:
		c.parts = in.mainConjunct(e)
		c.unnamed = c.parts == nil && slices.ContainsFunc(e.Args, in.hasEffect)
	default:
		c.unnamed = true
	}
	for _, part := range c.parts {
		of := in.choiceOf(part)
		if e.Op == ir.Or && isNamedAction(part) { // An alternative such as Read need not have an effect.
			of.defs = []*ir.Def{part.Def}
		}
		c.defs, c.several, c.unnamed = append(c.defs, of.defs...), c.several || of.several, c.unnamed || of.unnamed
	}
	c.several = c.several || len(c.defs) > 1
	in.choices[e] = c
	return c
}

func isNamedAction(e *ir.Expr) bool {
	return e.Op == ir.Call && e.Level >= ir.ActionLevel && !e.Def.Recursive && !e.Def.Library
}

// isUnchanged reports whether e is UNCHANGED v or v' = v.
func isUnchanged(e *ir.Expr) bool {
	return e.Op == ir.Unchanged ||
		e.Op == ir.Eq && e.Args[0].Op == ir.Prime && e.Args[1].Op == ir.Var && e.Args[0].Args[0].Var == e.Args[1].Var
}

// mainConjunct returns the conjunct that can name the steps of e, or nothing.
func (in *innerActions) mainConjunct(e *ir.Expr) []*ir.Expr {
	effects := slices.DeleteFunc(slices.Clone(e.Args), func(a *ir.Expr) bool { return !in.hasEffect(a) })
	if len(effects) == 1 && len(in.choiceOf(effects[0]).defs) > 0 {
		return effects
	}
	own := slices.DeleteFunc(effects, func(a *ir.Expr) bool { return in.areHelpers(in.choiceOf(a).defs) })
	if len(own) > 0 {
		i := max(0, slices.IndexFunc(own, func(a *ir.Expr) bool { return in.choiceOf(a).several }))
		return own[i : i+1]
	}
	if first := e.Args[0]; isNamedAction(first) && in.calls[first.Def] == 1 {
		return e.Args[:1]
	}
	return nil
}

// areHelpers reports whether other places also use each of the called definitions.
func (in *innerActions) areHelpers(called []*ir.Def) bool {
	here := map[*ir.Def]int{}
	for _, def := range called {
		if here[def]++; here[def] == in.calls[def] {
			return false
		}
	}
	return true
}

// A place says where a part of the relation is. The zero place is that of the whole relation.
type place struct {
	nested      bool // the part is in a definition that has a name of its own
	parameters  bool // that definition has parameters
	alternative bool // the part is one of several alternatives that need different names
	final       bool // further calls are helpers
}

// within returns the place of the operands of e, or of the body that e calls.
func (in *innerActions) within(e *ir.Expr, at place) place {
	switch e.Op {
	case ir.Call:
		return place{nested: e != in.root, parameters: len(e.Args) > 0, final: slices.ContainsFunc(e.Args, isVariable)}
	case ir.Or, ir.If, ir.Case:
		c := in.choiceOf(e)
		at.alternative = at.alternative || !at.nested || len(c.defs) > 1 && !c.unnamed && !in.areHelpers(c.defs)
	case ir.Exists:
		at.final = at.final || at.nested && !at.alternative && endsSubaction(e)
	}
	return at
}

// splits reports whether the steps of e take their names from its parts. A definition that has a
// guard of its own keeps its name, and so does one that only calls a single helper.
func (in *innerActions) splits(e *ir.Expr, at place) bool {
	c := in.choiceOf(e)
	switch e.Op {
	case ir.Or, ir.Exists, ir.Let:
		return c.parts != nil
	case ir.If, ir.Case:
		return !at.nested && len(c.defs) > 0
	case ir.And:
		if at.final || c.parts == nil {
			return false
		}
		if !at.nested {
			return c.several || at.alternative || !slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return a != c.parts[0] && in.hasEffect(a) })
		}
		if slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return a.Level < ir.ActionLevel }) {
			return at.alternative && !at.parameters
		}
		return at.alternative || c.several && !c.unnamed && !in.areHelpers(c.defs)
	}
	return !at.final && isNamedAction(e)
}
