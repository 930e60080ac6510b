package tla

// This file extends a VIEW for the properties that the user adds. The author of the
// VIEW chose it for the properties of the configuration, so it can hide a violation of others.

import (
	"slices"
	"strings"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
)

// extendedView returns the VIEW with the other variables that the added properties read, and
// those that determine their values. It returns nil if there are none.
func extendedView(r *ir.Spec) *ir.Expr {
	if r.View == nil {
		return nil
	}
	components := viewComponents(r.View.Expr)
	isComponent := func(e *ir.Expr) bool {
		return slices.ContainsFunc(components, func(c *ir.Expr) bool { return c == e || e.Op == ir.Var && c.Op == ir.Var && c.Var == e.Var })
	}
	extended := &ir.Expr{Op: ir.Tuple, Level: max(ir.StateLevel, r.View.Expr.Level), Span: r.View.Span, Args: []*ir.Expr{r.View.Expr}}
	add := func(e *ir.Expr) bool {
		if isComponent(e) {
			return false
		}
		if e.Op == ir.Var {
			components, extended.Args = append(components, e), append(extended.Args, e)
		}
		return true
	}
	added := slices.DeleteFunc(slices.Concat(r.Invariants, r.Properties), func(f ir.Formula) bool { return !slices.Contains(r.Added, f.Name) })
	for _, f := range slices.Concat(r.Predicates, added) {
		ir.Walk(f.Expr, add)
	}
	if len(extended.Args) == 1 {
		return nil
	}
	if r.Next != nil {
		origins := ir.OriginsIn(r.Next.Expr)
		for i := 1; i < len(extended.Args); i++ {
			for _, e := range determinants(r.Next.Expr, extended.Args[i].Var) {
				origins.Walk(e, add)
			}
			isAdded := func(e *ir.Expr) bool { return e.Op == ir.Var && e.Var == extended.Args[i].Var }
			for _, constraint := range slices.Concat(r.Constraints, r.ActionConstraints) {
				for _, conjunct := range analysis.Conjuncts(constraint.Expr) {
					if ir.Contains(conjunct, isAdded) {
						ir.Walk(conjunct, add)
					}
				}
			}
		}
	}
	return extended
}

// variablesIn returns the references to variables in an expression.
func variablesIn(body *ir.Expr) (variables []*ir.Expr) {
	ir.Walk(body, func(e *ir.Expr) bool {
		if e.Op == ir.Var {
			variables = append(variables, e)
		}
		return true
	})
	return variables
}

// determinants returns the parts of an action that decide whether it assigns v, and which value.
func determinants(action *ir.Expr, v *ir.Variable) (parts []*ir.Expr) {
	isVariable := func(e *ir.Expr) bool { return e.Op == ir.Var && e.Var == v }
	isNextValue := func(e *ir.Expr) bool { return e.Op == ir.Prime && isVariable(e.Args[0]) }
	primesParameter := func(e *ir.Expr) bool { return e.Op == ir.Prime && e.Args[0].Op == ir.ParamRef }
	isSetter := func(e *ir.Expr) bool { // as in Set(v, 1), where Set(x, n) == x' = n
		return e.Op == ir.Call && slices.ContainsFunc(e.Args, isVariable) && ir.Contains(e.Def.Body, primesParameter)
	}
	assigns := func(e *ir.Expr) bool { return isNextValue(e) || isSetter(e) }
	ir.Walk(action, func(e *ir.Expr) bool {
		if e.Level < ir.ActionLevel || !ir.Contains(e, assigns) {
			return false
		}
		if isSetter(e) {
			parts = slices.Concat(parts, e.Args, variablesIn(e.Def.Body)) // The arguments of other calls do not determine v.
			return false
		}
		parts = append(parts, testsOfNextState(e)...)
		setsValue := isAssignment(e) && isNextValue(e.Args[0])
		for child := range e.Children() {
			if setsValue || child.Level < ir.ActionLevel {
				parts = append(parts, child)
			} else if e.Op == ir.And && !ir.Contains(child, assigns) {
				parts = append(parts, guardsOf(child)...)
			}
		}
		return true
	})
	return parts
}

// guardsOf returns the parts of an action that can disable it. It omits the values that the action
// assigns or shows, and the conditions that only choose between assignments.
func guardsOf(action *ir.Expr) (guards []*ir.Expr) {
	ir.Walk(action, func(e *ir.Expr) bool {
		if e.Level < ir.ActionLevel || isAssignment(e) || e.Op == ir.Unchanged {
			return false
		}
		switch e.Op {
		case ir.Call, ir.Let, ir.Lambda, ir.InLambda, ir.ParamRef, ir.Substituted: // A guard that uses an argument leads to it.
			return true
		case ir.If, ir.Case:
			if !slices.ContainsFunc(branchesOf(e), canBeFalse) {
				return true
			}
		case ir.And, ir.Or, ir.Exists, ir.Forall, ir.Implies:
			guards = append(guards, testsOfNextState(e)...)
		default:
			if isComparison(e) {
				guards = append(guards, e)
			}
			return false
		}
		for child := range e.Children() {
			if child.Level < ir.ActionLevel && !isOutput(child) {
				guards = append(guards, child)
			}
		}
		return true
	})
	return guards
}

// isAssignment reports whether e has the form v' = value or v' \in set.
func isAssignment(e *ir.Expr) bool {
	return (e.Op == ir.Eq || e.Op == ir.In) && e.Args[0].Op == ir.Prime
}

// isComparison reports whether e is a relation between values, or a negation.
func isComparison(e *ir.Expr) bool {
	isOrder := e.Op == ir.Builtin && slices.Contains([]string{"Naturals!<", "Naturals!>", `Naturals!\leq`, `Naturals!\geq`}, e.Text)
	return isOrder || slices.Contains([]ir.Op{ir.Not, ir.Equiv, ir.Eq, ir.NotEq, ir.In, ir.NotIn, ir.SubsetEq}, e.Op)
}

// isOutput reports whether e prints, writes, asserts or stores a value, which disables no step.
func isOutput(e *ir.Expr) bool {
	module, name, _ := strings.Cut(e.Text, "!")
	isWriter := slices.Contains([]string{"IOUtils", "CSV", "Json"}, module)
	return e.Op == ir.Builtin && (isWriter || slices.Contains([]string{"Print", "PrintT", "Assert", "TLCSet"}, name))
}

// branchesOf returns the branches of an IF or a CASE, or nil.
func branchesOf(e *ir.Expr) (branches []*ir.Expr) {
	for i, operand := range e.Args {
		isCaseValue := i%2 == 1 || i == len(e.Args)-1
		if e.Op == ir.If && i > 0 || e.Op == ir.Case && isCaseValue {
			branches = append(branches, operand)
		}
	}
	return branches
}

// canBeFalse reports whether a branch of an action is a state predicate other than TRUE, or has one as a conjunct.
func canBeFalse(branch *ir.Expr) bool {
	isPredicate := func(e *ir.Expr) bool {
		isTrue := e.Op == ir.Bool && e.Int == 1
		return e.Level < ir.ActionLevel && !isTrue && !isOutput(e)
	}
	isGuarded := func(e *ir.Expr) bool {
		return e.Level == ir.ActionLevel && e.Op == ir.And && slices.ContainsFunc(e.Args, isPredicate)
	}
	return isPredicate(branch) || ir.Contains(branch, isGuarded)
}

// testsOfNextState returns the conjuncts of an action that look like assignments, but test a variable that an earlier conjunct sets.
func testsOfNextState(action *ir.Expr) (tests []*ir.Expr) {
	conjuncts := analysis.Conjuncts(action)
	for i, conjunct := range conjuncts {
		if !isAssignment(conjunct) {
			continue
		}
		isTested := func(e *ir.Expr) bool { return e.Op == ir.Var && e.Var == conjunct.Args[0].Args[0].Var }
		sets := func(e *ir.Expr) bool { return (e.Op == ir.Prime || e.Op == ir.Unchanged) && ir.Contains(e, isTested) }
		if slices.ContainsFunc(conjuncts[:i], func(earlier *ir.Expr) bool { return ir.Contains(earlier, sets) }) {
			tests = append(tests, conjunct)
		}
	}
	return tests
}
