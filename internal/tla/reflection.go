package tla

// This file builds the records with which TLCGet and CounterExample describe the specification.

import (
	"strings"

	"mc/internal/base/sourcefs"
	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// namedRecord returns the name and the location of a definition or variable.
func namedRecord(h *value.Heap, name string, at source.Span) value.Value {
	var begin, end source.Position
	if at.IsValid() {
		begin, end = at.Position(), at.EndPosition()
	}
	module := strings.TrimSuffix(sourcefs.Base(begin.File), sourcefs.Ext(begin.File))
	return effect.Record(h, "name", name, "location", effect.Record(h,
		"beginLine", begin.Line, "beginColumn", begin.Column, "endLine", end.Line, "endColumn", max(0, end.Column-1), "module", module))
}

// bodyOf returns the body of the definition that a formula calls, or else the formula.
func bodyOf(f ir.Formula) source.Span {
	if f.Expr.Op == ir.Call {
		return f.Expr.Def.Body.Span
	}
	return f.Span
}

// actionRecord describes the action with an index, or the initial predicate for -1.
func (s *Spec) actionRecord(h *value.Heap, index int) value.Value {
	switch {
	case index >= 0:
		action := s.program.Actions()[index]
		return namedRecord(h, action.Name, action.Body)
	case s.HasBehavior():
		return namedRecord(h, s.resolved.Init.Name, bodyOf(*s.resolved.Init))
	}
	return namedRecord(h, "UnnamedAction", source.Span{})
}

// specRecord returns the value of TLCGet("spec"). Unlike TLC's, it has no coverage.
func (s *Spec) specRecord(h *value.Heap) value.Value {
	r := s.resolved
	describe := func(formulas []ir.Formula) value.Value {
		var records []value.Value
		for _, f := range formulas {
			records = append(records, namedRecord(h, f.Name, bodyOf(f)))
		}
		return h.Set(records...)
	}
	var inits, actions, variables []value.Value
	if s.HasBehavior() && s.program != nil {
		inits = append(inits, s.actionRecord(h, -1))
		for i := range s.program.Actions() {
			actions = append(actions, s.actionRecord(h, i))
		}
	}
	for _, v := range r.Declared {
		variables = append(variables, namedRecord(h, v.Name, v.Span))
	}
	implied := map[string][]ir.Formula{}
	for _, part := range s.parts {
		implied[part.kind] = append(implied[part.kind], part.whole)
	}
	return effect.Record(h, "inits", h.Set(inits...), "actions", h.Set(actions...), "variables", h.Set(variables...),
		"temporals", describe(r.Temporal), "invariants", describe(append(implied[transition.InvariantPart], r.Invariants...)),
		"constraints", describe(r.Constraints), "actionconstraints", describe(r.ActionConstraints),
		"impliedinits", describe(implied[transition.InitialPart]), "impliedactions", describe(implied[transition.ActionPart]),
		"impliedtemporals", describe(implied[transition.LivenessPart]))
}

// counterexampleRecord returns the value of TLCExt!CounterExample: the set of the numbered
// states, and the set of the steps between them.
func (w *worker) counterexampleRecord(lasso *transition.Lasso, closing *transition.Transition) value.Value {
	h := w.heap()
	numbered := func(n int, s transition.State) value.Value {
		return h.Tuple(h.Int(n), w.spec.runtime.StateRecord(h, w.state(s.Ptr())))
	}
	states, steps := []value.Value{numbered(1, lasso.Start)}, []value.Value(nil)
	addStep := func(from int, step transition.Transition, to value.Value) {
		steps = append(steps, h.Tuple(states[from], w.spec.actionRecord(h, int(step.Action.Rule)), to))
	}
	for i, step := range lasso.Steps {
		states = append(states, numbered(i+2, step.After))
		addStep(i, step, states[i+1])
	}
	if closing != nil {
		addStep(len(lasso.Steps), *closing, states[lasso.Loop])
	}
	return h.Keep(effect.Record(h, "state", h.Set(states...), "action", h.Set(steps...)))
}
