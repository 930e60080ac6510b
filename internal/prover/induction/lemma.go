package induction

import (
	"fmt"
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
)

// A claim is a lemma or an invariant.
type claim struct {
	ir.Formula
	conjuncts []*ir.Expr // each has its own queries
}

func newClaim(name string, x *ir.Expr) claim {
	c := claim{Formula: ir.Formula{Name: name, Span: x.Span, Expr: x}}
	if analysis.IsName(x) {
		c.Span = x.Def.Span
	}
	c.conjuncts = analysis.Conjuncts(x)
	return c
}

// lemmasOf splits an inductive invariant into lemmas. It splits the invariant itself if that
// is a conjunction, and likewise each conjunction that has only names. A conjunct without a
// name gets the name that TLA+ gives to the subexpression, such as Inv!2.
func lemmasOf(invariants []ir.Formula) (lemmas []claim) {
	var add func(name string, x *ir.Expr, outermost bool)
	add = func(name string, x *ir.Expr, outermost bool) {
		body := x
		if analysis.IsName(x) {
			name = x.Def.Name
		}
		for analysis.IsName(body) {
			body = body.Def.Body
		}
		conjuncts := analysis.ConjunctsOf(body)
		if len(conjuncts) == 1 || !outermost && slices.ContainsFunc(conjuncts, func(c *ir.Expr) bool { return !analysis.IsName(c) }) {
			if !analysis.IsName(x) || !slices.ContainsFunc(lemmas, func(c claim) bool { return c.Expr.Def == x.Def && analysis.IsName(c.Expr) }) {
				lemmas = append(lemmas, newClaim(name, x))
			}
			return
		}
		for i, conjunct := range conjuncts {
			if analysis.IsName(x) || !outermost {
				add(fmt.Sprintf("%s!%d", name, i+1), conjunct, false)
			} else {
				add(conjunct.Span.Summary(maxName), conjunct, false)
			}
		}
	}
	for _, f := range invariants {
		add(f.Name, f.Expr, len(invariants) == 1 || !analysis.IsName(f.Expr))
	}
	return lemmas
}

// maxName limits the text that stands for a lemma without a name.
const maxName = 40
