package property

import (
	"slices"

	"mc/internal/tla/ir"
)

// WithoutPremise replaces each conjunct Spec => P of a property by P, if Spec is the given definition. Every behavior
// that a search explores satisfies the SPECIFICATION, and P alone may need no search for cycles.
// A state predicate P keeps its premise, which says that P is meant only for the initial states.
func WithoutPremise(e *ir.Expr, specification *ir.Def) *ir.Expr {
	copied := *e
	switch {
	case e.Level != ir.TemporalLevel:
	case e.Op == ir.Implies && isCallOf(e.Args[0], specification) && e.Args[1].Level == ir.TemporalLevel:
		return WithoutPremise(e.Args[1], specification)
	case e.Op == ir.And:
		copied.Args = nil
		for _, conjunct := range e.Args {
			copied.Args = append(copied.Args, WithoutPremise(conjunct, specification))
		}
		if !slices.Equal(copied.Args, e.Args) {
			return &copied
		}
	case e.Op == ir.Call && len(e.Args) == 0 && !e.Def.Recursive:
		if body := WithoutPremise(e.Def.Body, specification); body != e.Def.Body {
			copied.Def = new(*e.Def)
			copied.Def.Body = body
			return &copied
		}
	}
	return e
}

func isCallOf(e *ir.Expr, def *ir.Def) bool { return e.Op == ir.Call && e.Def == def }
