package flow

// This file recognizes the operations whose repeated use gives the same result in every order.

import (
	"slices"

	"mc/internal/tla/ir"
)

// An operation is the way in which one step of a fold changes its running total.
// Steps commute if they apply the same operation to terms that do not depend on the total.
type operation int

const (
	unknown operation = iota
	keep              // the step leaves the total as it is
	sum
	product
	union
	intersection
	maximum
	minimum
)

// and returns the operation of a step that applies o or other, or both in turn.
func (o operation) and(other operation) operation {
	switch {
	case o == keep:
		return other
	case other == keep, other == o:
		return o
	}
	return unknown
}

// maxOperations limits the expressions that the analysis of one step visits.
const maxOperations = 1000

// A total identifies the running total in the step of a fold.
type total struct {
	is      func(*ir.Expr) bool // whether an expression is the total
	affects func(*ir.Expr) bool // whether the value of an expression may depend on the earlier steps
	visits  *int
}

func parameterTotal(p *ir.Param, visits *int) total {
	is := func(e *ir.Expr) bool { return e.Op == ir.ParamRef && e.Param == p }
	return total{is, func(e *ir.Expr) bool { return ir.Contains(e, is) }, visits}
}

// accumulates reports whether the order of a fold does not matter to its operator, whose second parameter is the total.
func accumulates(d *ir.Def) bool {
	return d != nil && parameterTotal(d.Params[1], new(int)).operationOf(d.Body) != unknown
}

// operationOf returns the operation that e applies to the total.
func (t total) operationOf(e *ir.Expr) operation {
	if *t.visits++; *t.visits > maxOperations {
		return unknown
	}
	switch op, operands := commutingOperation(e); {
	case t.is(e):
		return keep
	case op != unknown:
		return op.and(t.operationIn(operands))
	case isNative(e, "Naturals!-") && !t.affects(e.Args[1]):
		return sum.and(t.operationOf(e.Args[0]))
	case e.Op == ir.If, e.Op == ir.Case:
		return t.operationOfArms(e.Args)
	case e.Op == ir.Let:
		return t.operationOf(e.Args[0])
	case e.Op == ir.Call && !e.Def.Recursive:
		return t.operationOfCall(e)
	}
	return unknown
}

// operationIn returns the operation of the only operand that depends on the total.
func (t total) operationIn(operands []*ir.Expr) operation {
	i := slices.IndexFunc(operands, t.affects)
	if i < 0 || slices.ContainsFunc(operands[i+1:], t.affects) {
		return unknown
	}
	return t.operationOf(operands[i])
}

// operationOfArms returns the operation of an IF or a CASE, whose conditions must not depend on the total.
func (t total) operationOfArms(arms []*ir.Expr) operation {
	op := keep
	for arm := range slices.Chunk(arms, 2) {
		if len(arm) == 2 && t.affects(arm[0]) {
			return unknown
		}
		op = op.and(t.operationOf(arm[len(arm)-1]))
	}
	return op
}

// operationOfCall follows the total into a definition. It arrives either as an argument or from the surrounding scope.
func (t total) operationOfCall(call *ir.Expr) operation {
	switch i := slices.IndexFunc(call.Args, t.affects); {
	case i < 0:
		return t.operationOf(call.Def.Body)
	case t.affects(call.Def.Body):
		return unknown
	default:
		return t.operationIn(call.Args).and(parameterTotal(call.Def.Params[i], t.visits).operationOf(call.Def.Body))
	}
}

// commutingOperation returns the operation and the two operands of a sum, product, union, intersection, maximum or minimum.
func commutingOperation(e *ir.Expr) (operation, []*ir.Expr) {
	switch {
	case isNative(e, "Naturals!+"):
		return sum, e.Args
	case isNative(e, "Naturals!*"):
		return product, e.Args
	case e.Op == ir.Union:
		return union, e.Args
	case e.Op == ir.Intersect:
		return intersection, e.Args
	case e.Op == ir.If:
		return extremum(e.Args[0], e.Args[1], e.Args[2]), e.Args[1:]
	}
	return unknown, nil
}

// extremum recognizes an IF that takes the greater or the less of the two numbers that it compares.
func extremum(test, then, otherwise *ir.Expr) operation {
	var greater, less *ir.Expr // if the test is true
	switch {
	case isNative(test, "Naturals!>", `Naturals!\geq`):
		greater, less = test.Args[0], test.Args[1]
	case isNative(test, "Naturals!<", `Naturals!\leq`):
		less, greater = test.Args[0], test.Args[1]
	default:
		return unknown
	}
	switch {
	case isSame(then, greater) && isSame(otherwise, less):
		return maximum
	case isSame(then, less) && isSame(otherwise, greater):
		return minimum
	}
	return unknown
}

func isNative(e *ir.Expr, names ...string) bool {
	return e.Op == ir.Builtin && slices.Contains(names, e.Text)
}

// isSame reports whether two expressions have the same form and bind no identifier.
func isSame(a, b *ir.Expr) bool {
	isPlain := len(a.Defs)+len(a.Bounds)+len(a.Updates)+len(b.Defs)+len(b.Bounds)+len(b.Updates) == 0
	hasSameLiteral := a.Int == b.Int && a.Text == b.Text && slices.Equal(a.Fields, b.Fields)
	hasSameTarget := a.Var == b.Var && a.Param == b.Param && a.Def == b.Def
	isSameNode := a.Op == b.Op && hasSameLiteral && hasSameTarget
	return isPlain && isSameNode && slices.EqualFunc(a.Args, b.Args, isSame)
}
