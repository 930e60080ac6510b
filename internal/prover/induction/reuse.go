package induction

// This file reuses the value of an expression within a quantifier on which it does not depend.

import "mc/internal/tla/ir"

// A reusable has the latest value of an expression.
type reusable struct {
	names map[any]bool // the parameters and definitions that the expression uses
	scope *scope       // starts at the innermost of those names
	result
}

// isCostly reports whether the operator of x may build a large value from small operands.
func isCostly(x *ir.Expr) bool {
	switch x.Op {
	case ir.SetMap, ir.SetFilter, ir.Function, ir.Choose, ir.Union, ir.BigUnion, ir.Intersect, ir.Difference, ir.Builtin, ir.SetEnum, ir.Let:
		return true
	}
	return x.Op == ir.Call && len(x.Args) > 0
}

// reuse is like dispatch, but returns the latest value of x if it read the same names and states.
func (e *encoder) reuse(x *ir.Expr, s *scope) *term {
	last := e.reusables[x]
	if last == nil {
		last = &reusable{names: map[any]bool{}}
		last.addNames(x)
		e.reusables[x] = last
	}
	for s != nil && !last.names[s.Name] {
		s = s.Outer
	}
	r := last.result
	// A doubt may stand for a recursive call that only the earlier use did not reach.
	if r.term == nil || r.doubt != no || r.term.hasRule || last.scope != s || r.readsCurrent && r.current != e.current || r.readsNext && r.next != e.next {
		r = result{current: e.current, next: e.next}
		r.doubt = e.capture(func() { r.reads = e.within(e.current, e.next, func() { r.term = e.dispatch(x, s) }) })
		last.scope, last.result = s, r
	}
	e.include(r.reads)
	e.doubt = e.or(e.doubt, r.doubt)
	return r.term
}

func (r *reusable) addNames(x *ir.Expr) {
	switch x.Op {
	case ir.ParamRef:
		r.names[x.Param] = true
	case ir.Call:
		r.names[x.Def] = true
	}
	for _, def := range x.Defs {
		r.addNames(def.Body)
	}
	for child := range x.Children() {
		r.addNames(child)
	}
}
