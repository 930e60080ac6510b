package eval

// This file recognizes x' = a \/ b where the author meant x' = (a \/ b).

import (
	"fmt"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// looseOperators has the Boolean operators that bind less tightly than =, and can leave a variable without a value.
var looseOperators = map[ir.Op]string{ir.Or: `\/`, ir.Implies: "=>", ir.Equiv: "<=>"}

// suggestParentheses points d at an operator of the running step that separates a variable from a part of its value.
// The index is that of the variable in m.vars.
func (m *Machine) suggestParentheses(d *source.Diagnostic, index int) {
	formula, isInit := m.program.spec.Next, m.unit.role == initRole
	if isInit {
		formula = m.program.spec.Init
	}
	isPlain := m.unit.generator != nil // Other code only detects the error; see diagnose.
	if !isPlain || formula == nil || m.step.node == nil || m.step.node.scope.expr == nil {
		return
	}
	inStep := map[*ir.Expr]bool{}
	ir.Walk(m.step.node.scope.expr, func(e *ir.Expr) bool {
		inStep[e] = true
		return true
	})
	var found *ir.Expr
	ir.Walk(formula.Expr, func(e *ir.Expr) bool {
		isRunning := slices.ContainsFunc(e.Args, func(operand *ir.Expr) bool { return inStep[operand] }) // An operand can be a step of its own.
		if found == nil && isRunning && splitsAssignment(e, index%m.program.width, !isInit) {
			found = e
		}
		return found == nil
	})
	if found == nil {
		return
	}
	name, operator := m.variableName(index), looseOperators[found.Op]
	d.WithNote(found.Span, "this formula means (%s = ...) %s ..., because = binds more tightly than %[2]s", name, operator)
	d.Remedy = fmt.Sprintf("put the value in parentheses, as in %s = (a %s b)", name, operator)
	if found.Op == ir.Or {
		d.Remedy += fmt.Sprintf(", or give %s a value in each disjunct", name)
	}
}

// splitsAssignment reports whether e has a loose infix operator, and only its first operand assigns a variable.
func splitsAssignment(e *ir.Expr, variable int, isPrimed bool) bool {
	if looseOperators[e.Op] == "" || len(e.Args) < 2 {
		return false
	}
	first, uses := e.Args[0], nextValueUses{variable, map[nextValueUse]bool{}}
	mentions := func(operand *ir.Expr) bool { return uses.always(operand, !isPrimed) }
	if isInfix := first.Span.Start == e.Span.Start; !isInfix || first.Op != ir.Eq {
		return false
	}
	return mentions(first.Args[0]) && !slices.ContainsFunc(e.Args[1:], mentions)
}
