package flow

import (
	"slices"

	"mc/internal/tla/ir"
)

// summingChoice returns the CHOOSE of a definition of the following form, whose result does
// not depend on the order. The LET may also name the recursive call, and + may be any
// operation that [commutingOperands] knows. Otherwise, it returns nil.
//
//	Sum(f, S) == IF S = {} THEN c ELSE LET x == CHOOSE y \in S : TRUE IN g(x) + Sum(f, S \ {x})
func summingChoice(d *ir.Def) *ir.Expr {
	hasLetInElse := d.Body.Op == ir.If && d.Body.Args[2].Op == ir.Let && len(d.Body.Args[2].Defs) > 0
	if !d.Recursive || !hasLetInElse {
		return nil
	}
	test, let := d.Body.Args[0], d.Body.Args[2]
	x := let.Defs[0]
	term, rest := commutingOperands(let.Args[0])
	choice := x.Body
	choosesAny := choice.Op == ir.Choose && choice.Bounds[0].Set != nil && choice.Args[0].Op == ir.Bool && choice.Args[0].Int != 0
	if term == nil || len(x.Params) > 0 || !choosesAny {
		return nil
	}
	names := func(e *ir.Expr, p *ir.Param) bool { return e.Op == ir.ParamRef && e.Param == p && len(e.Args) == 0 }
	calls := func(e *ir.Expr, def *ir.Def) bool { return e.Op == ir.Call && e.Def == def }
	set := slices.IndexFunc(d.Params, func(p *ir.Param) bool { return names(choice.Bounds[0].Set, p) })
	testsEmptiness := test.Op == ir.Eq && test.Args[1].Op == ir.SetEnum && len(test.Args[1].Args) == 0
	if set < 0 || !testsEmptiness || !names(test.Args[0], d.Params[set]) {
		return nil
	}
	unnamed := func(e *ir.Expr) *ir.Expr {
		if e.Op == ir.Call && len(e.Args) == 0 && slices.Contains(let.Defs[1:], e.Def) {
			return e.Def.Body
		}
		return e
	}
	if term, rest = unnamed(term), unnamed(rest); calls(term, d) {
		term, rest = rest, term
	}
	matches := calls(rest, d)
	for i := 0; matches && i < len(d.Params); i++ {
		if a := rest.Args[i]; i != set {
			matches = names(a, d.Params[i])
		} else {
			removesOne := a.Op == ir.Difference && a.Args[1].Op == ir.SetEnum && len(a.Args[1].Args) == 1
			matches = removesOne && names(a.Args[0], d.Params[i]) && calls(a.Args[1].Args[0], x)
		}
	}
	ir.Walk(term, func(e *ir.Expr) bool {
		matches = matches && !calls(e, d) && !names(e, d.Params[set])
		return !calls(e, x)
	})
	if !matches {
		return nil
	}
	return choice
}
