package compiler

// This file compiles a test of a given step, such as an action property, in the form of an
// action. Its filters refute most disjuncts from the current state alone.

import "mc/internal/tla/eval"

// isDisjunctionOfSteps reports whether t is a primed Or that stops at its first true operand.
func isDisjunctionOfSteps(t *eval.Term) bool {
	return t.Kind() == eval.Or && t.IsPrimed() && !t.Exhaustive() && !t.HasEffects()
}

// step compiles a predicate to choices that addFilters can take apart.
func (p *Program) step(t *eval.Term, sc *scope) operation {
	key := keyOf(t, sc)
	if p.steps[key] == nil {
		p.grow()
		p.steps[key] = p.newStep(t, sc)
	}
	return p.steps[key]
}

func (p *Program) newStep(t *eval.Term, sc *scope) operation {
	part := func(t *eval.Term) operation { return p.step(t, sc) }
	switch {
	case !t.IsPrimed() || p.isNarrow(p.reads(t, sc)):
	case isDisjunctionOfSteps(t):
		return &choice{transform(t.Args(), part)}
	case t.Kind() == eval.And:
		return sequence(transform(t.Args(), part)...)
	case t.Kind() == eval.Exists && !t.Exhaustive() && !p.reads(t.Arg(0), sc).overlaps(p.layout.chunked):
		if op := p.exists(t, sc, false, func(inner *scope) operation { return p.step(t.Arg(1), inner) }); op != nil {
			return op
		}
	}
	return p.predicate(t, sc)
}
