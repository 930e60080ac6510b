package tla

// This file finds the constants that may bound a variable beyond the reach of a walk.

import (
	"slices"
	"strings"

	"mc/internal/tla/ir"
)

// comparedConstants returns for each variable the largest magnitude of an integer constant with which an action
// or a constraint compares it. A comparison can reach both through parameters and bound identifiers.
func (p *probe) comparedConstants() []int {
	s := p.spec
	p.beginPhase(phaseWork / 32)
	var roots []*ir.Expr
	for _, f := range slices.Concat([]ir.Formula{*s.resolved.Next}, s.resolved.Constraints, s.resolved.ActionConstraints) {
		roots = append(roots, f.Expr)
	}
	c := comparisons{p, ir.OriginsIn(roots...), map[*ir.Expr]int{}, make([]int, len(s.resolved.Variables))}
	for _, root := range roots {
		ir.Walk(root, func(e *ir.Expr) bool {
			if canBound(e) {
				c.limit(e.Args[0], c.constantIn(e.Args[1]))
				c.limit(e.Args[1], c.constantIn(e.Args[0]))
			}
			if canBound(e) || slices.Contains([]ir.Op{ir.Eq, ir.In, ir.NotIn, ir.SubsetEq}, e.Op) {
				c.limit(e, c.intervalsIn(e))
			}
			return true
		})
	}
	return c.limits
}

// comparisons collects the result of comparedConstants.
type comparisons struct {
	probe      *probe
	origins    ir.Origins
	magnitudes map[*ir.Expr]int
	limits     []int
}

// limit applies a magnitude to the variables that an operand reads. An identifier of unknown origin may read
// any variable. So may one from an infinite set, which gets its value from a function application or a membership test.
func (c *comparisons) limit(operand *ir.Expr, magnitude int) {
	if magnitude < minWalk/16 { // No walk accuses so small a value.
		return
	}
	c.origins.Walk(operand, func(e *ir.Expr) bool {
		isUnknown := e.Op == ir.ParamRef && c.origins[e.Param] == nil || isInfiniteSet(e)
		if !isUnknown && e.Op != ir.Var {
			return true
		}
		for i := range c.limits {
			if isUnknown || e.Var.Index == i {
				c.limits[i] = max(c.limits[i], magnitude)
			}
		}
		return true
	})
}

func isInfiniteSet(e *ir.Expr) bool {
	return e.Op == ir.Builtin && slices.Contains([]string{"Nat", "Int", "Seq"}, unqualified(e.Text))
}

// constantIn returns the magnitude of an integer constant, or the largest one that a parameter stands for.
func (c *comparisons) constantIn(operand *ir.Expr) (largest int) {
	c.origins.Walk(operand, func(e *ir.Expr) bool {
		if _, known := c.magnitudes[e]; !known {
			c.magnitudes[e] = c.probe.magnitudeOf(e)
		}
		largest = max(largest, c.magnitudes[e])
		return e.Op == ir.ParamRef
	})
	return largest
}

// intervalsIn returns the largest magnitude of a constant end of the intervals that an expression uses.
func (c *comparisons) intervalsIn(comparison *ir.Expr) (largest int) {
	c.origins.Walk(comparison, func(e *ir.Expr) bool {
		if e.Op == ir.Builtin && unqualified(e.Text) == ".." {
			largest = max(largest, c.constantIn(e.Args[0]), c.constantIn(e.Args[1]))
		}
		return true
	})
	return largest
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
