package induction

// This file covers the steps that [][Next]_v allows because they leave v unchanged.

import (
	"maps"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// checkSubscript returns an error if a step that leaves the subscript unchanged may change
// a variable that the lemmas depend on. No obligation covers such a step.
func (e *encoder) checkSubscript() error {
	if e.spec.Subscript == nil {
		return nil
	}
	fixed := map[*ir.Variable]bool{}
	e.markComponents(e.spec.Subscript, nil, fixed)
	for _, v := range e.spec.Declared {
		if !fixed[v] && !e.free[v] {
			return source.Errorf(source.Unsupported, e.spec.Subscript.Span,
				"a proof cannot use a subscript that does not list the variable %s, because a stuttering step may then change it", v.Name).
				WithRemedy("use a tuple of all variables as the subscript, or use INIT and NEXT in the configuration")
		}
	}
	return nil
}

// markComponents marks the variables that UNCHANGED x keeps. It reports whether x is a tuple of a fixed length.
func (e *encoder) markComponents(x *ir.Expr, s *scope, fixed map[*ir.Variable]bool) bool {
	switch x, s = e.resolved(x, s); {
	case x.Op == ir.Var:
		fixed[x.Var] = true
	case x.Op == ir.Tuple || x.Op == ir.Record:
		for _, component := range x.Args {
			e.markComponents(component, s, fixed)
		}
		return x.Op == ir.Tuple
	case x.Op == ir.Builtin && x.Text == `Sequences!\o`:
		operands := map[*ir.Variable]bool{}
		if e.markComponents(x.Args[0], s, operands) && e.markComponents(x.Args[1], s, operands) {
			maps.Copy(fixed, operands)
			return true
		}
	}
	return false
}
