package flow

import (
	"slices"

	"mc/internal/tla/ir"
)

// summingChoice returns the CHOOSE of a definition of the following form, if the order of its choices does not matter.
// The expression after IN may apply any one [operation] to the recursive call. Otherwise, the function returns nil.
//
//	Sum(f, S) == IF S = {} THEN c ELSE LET x == CHOOSE y \in S : TRUE IN g(x) + Sum(f, S \ {x})
func summingChoice(d *ir.Def) *ir.Expr {
	if !d.Recursive || d.Body.Op != ir.If || d.Body.Args[2].Op != ir.Let {
		return nil
	}
	test, let := d.Body.Args[0], d.Body.Args[2]
	testsEmptiness := test.Op == ir.Eq && test.Args[1].Op == ir.SetEnum && len(test.Args[1].Args) == 0
	if !testsEmptiness || !slices.ContainsFunc(d.Params, func(p *ir.Param) bool { return names(test.Args[0], p) }) {
		return nil
	}
	set := test.Args[0].Param
	i := slices.IndexFunc(let.Defs, func(x *ir.Def) bool { return len(x.Params) == 0 && choosesAny(x.Body, set) })
	if i < 0 {
		return nil
	}
	x := let.Defs[i]
	isRest := func(e *ir.Expr) bool {
		return calls(e, d) && slices.EqualFunc(e.Args, d.Params, func(arg *ir.Expr, p *ir.Param) bool {
			return p != set && names(arg, p) || p == set && removes(arg, set, x)
		})
	}
	usesRest := func(e *ir.Expr) (found bool) {
		ir.Walk(e, func(part *ir.Expr) bool {
			found = found || calls(part, d) || names(part, set)
			return !found && !calls(part, x)
		})
		return found
	}
	if (total{isRest, usesRest, new(int)}).operationOf(let) == unknown {
		return nil
	}
	return x.Body
}

// choosesAny reports whether e is CHOOSE y \in set : TRUE.
func choosesAny(e *ir.Expr, set *ir.Param) bool {
	return e.Op == ir.Choose && e.Bounds[0].Set != nil && names(e.Bounds[0].Set, set) && e.Args[0].Op == ir.Bool && e.Args[0].Int != 0
}

// removes reports whether e is set \ {x}.
func removes(e *ir.Expr, set *ir.Param, x *ir.Def) bool {
	removesOne := e.Op == ir.Difference && e.Args[1].Op == ir.SetEnum && len(e.Args[1].Args) == 1
	return removesOne && names(e.Args[0], set) && calls(e.Args[1].Args[0], x)
}

func names(e *ir.Expr, p *ir.Param) bool {
	return e.Op == ir.ParamRef && e.Param == p && len(e.Args) == 0
}

func calls(e *ir.Expr, d *ir.Def) bool { return e.Op == ir.Call && e.Def == d }
