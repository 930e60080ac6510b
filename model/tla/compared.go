package tla

// This file finds the constants that may bound a variable beyond the reach of a walk.

import (
	"slices"
	"strings"

	"mc/model/tla/internal/ir"
)

// comparedConstants returns for each variable the largest magnitude of an integer constant with which an action
// or a constraint compares it. A constant that is compared with an expression without variables counts for all of them.
func (p *probe) comparedConstants() []int {
	s := p.spec
	limits := make([]int, len(s.resolved.Variables))
	p.beginPhase(phaseWork / 32)
	compare := func(operand, constant *ir.Expr) {
		magnitude := p.magnitudeOf(constant)
		if magnitude < minWalk/16 { // No walk accuses so small a value.
			return
		}
		unused := s.unusedVariables([]formula{{Formula: ir.Formula{Expr: operand}}})
		usesNone := !slices.Contains(unused, false)
		for i := range limits {
			if usesNone || !unused[i] {
				limits[i] = max(limits[i], magnitude)
			}
		}
	}
	for _, f := range slices.Concat([]ir.Formula{*s.resolved.Next}, s.resolved.Constraints, s.resolved.ActionConstraints) {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if canBound(e) {
				compare(e.Args[0], e.Args[1])
				compare(e.Args[1], e.Args[0])
			}
			return true
		})
	}
	return limits
}

// canBound reports whether e is a comparison, an interval or a remainder.
func canBound(e *ir.Expr) bool {
	if e.Op == ir.Builtin {
		return slices.Contains([]string{"<", ">", `\leq`, `\geq`, "..", "%"}, unqualified(e.Text))
	}
	return e.Op == ir.Eq && e.Args[0].Op != ir.Prime || e.Op == ir.NotEq
}

// magnitudeOf returns the magnitude of an integer constant, and 0 for any other expression.
func (p *probe) magnitudeOf(e *ir.Expr) int {
	if e.Op == ir.Int {
		return max(int(e.Int), -int(e.Int))
	}
	if !isClosedConstant(e) {
		return 0
	}
	code, err := p.spec.program.Formula(e)
	if err != nil {
		return 0
	}
	v, err := p.machine(0).Value(code, nil, nil)
	if err != nil || !v.IsSmallInt() {
		return 0
	}
	return max(v.SmallInt(), -v.SmallInt())
}

// isClosedConstant reports whether e applies only arithmetic and the module's definitions to numbers.
func isClosedConstant(e *ir.Expr) bool {
	isArithmetic := e.Op == ir.Builtin && (strings.HasPrefix(e.Text, "Naturals!") || strings.HasPrefix(e.Text, "Integers!"))
	isGlobal := e.Op == ir.Call && !e.Def.Local
	hasClosedArguments := !slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return !isClosedConstant(a) })
	return e.Op == ir.Int || e.Level == ir.ConstantLevel && (isArithmetic || isGlobal) && hasClosedArguments
}
