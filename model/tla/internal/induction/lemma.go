package induction

import (
	"fmt"
	"slices"

	"mc/model/tla/internal/ir"
)

// A claim is a lemma or an invariant.
type claim struct {
	ir.Formula
	conjuncts []*ir.Expr // each has its own queries
}

func newClaim(name string, x *ir.Expr) claim {
	c := claim{Formula: ir.Formula{Name: name, Span: x.Span, Expr: x}}
	if isName(x) {
		c.Span = x.Def.Span
	}
	var add func(*ir.Expr)
	add = func(x *ir.Expr) {
		switch {
		case isName(x):
			add(x.Def.Body)
		case x.Op == ir.And:
			for _, conjunct := range x.Args {
				add(conjunct)
			}
		default:
			c.conjuncts = append(c.conjuncts, x)
		}
	}
	add(x)
	return c
}

// Conjuncts returns the conjuncts of a predicate and of the definitions that it names.
func Conjuncts(x *ir.Expr) []*ir.Expr { return newClaim("", x).conjuncts }

// isName reports whether x names a definition without parameters.
func isName(x *ir.Expr) bool {
	return x.Op == ir.Call && len(x.Args) == 0 && !x.Def.Local && !x.Def.Recursive
}

// lemmasOf splits an inductive invariant into lemmas. It splits the invariant itself if that
// is a conjunction, and likewise each conjunction that has only names. A conjunct without a
// name gets the name that TLA+ gives to the subexpression, such as Inv!2.
func lemmasOf(invariants []ir.Formula) (lemmas []claim) {
	var add func(name string, x *ir.Expr, outermost bool)
	add = func(name string, x *ir.Expr, outermost bool) {
		body := x
		if isName(x) {
			name = x.Def.Name
		}
		for isName(body) {
			body = body.Def.Body
		}
		conjuncts := conjunctsOf(body)
		if len(conjuncts) == 1 || !outermost && slices.ContainsFunc(conjuncts, func(c *ir.Expr) bool { return !isName(c) }) {
			if !isName(x) || !slices.ContainsFunc(lemmas, func(c claim) bool { return c.Expr.Def == x.Def && isName(c.Expr) }) {
				lemmas = append(lemmas, newClaim(name, x))
			}
			return
		}
		for i, conjunct := range conjuncts {
			if isName(x) || !outermost {
				add(fmt.Sprintf("%s!%d", name, i+1), conjunct, false)
			} else {
				add(conjunct.Span.Summary(maxName), conjunct, false)
			}
		}
	}
	for _, f := range invariants {
		add(f.Name, f.Expr, len(invariants) == 1 || !isName(f.Expr))
	}
	return lemmas
}

// maxName limits the text that stands for a lemma without a name.
const maxName = 40

// conjunctsOf returns the operands of nested conjunctions.
func conjunctsOf(x *ir.Expr) (conjuncts []*ir.Expr) {
	if x.Op != ir.And {
		return []*ir.Expr{x}
	}
	for _, operand := range x.Args {
		conjuncts = append(conjuncts, conjunctsOf(operand)...)
	}
	return conjuncts
}
