package flow

// This file recognizes the operations whose repeated use gives the same result in every order.

import (
	"slices"

	"mc/internal/tla/ir"
)

// commutingOperands returns the operands of a sum, product, union, intersection, maximum or minimum.
// The operation may have a definition of its own. For any other expression, both results are nil.
func commutingOperands(e *ir.Expr) (a, b *ir.Expr) {
	switch {
	case e.Op == ir.If:
		test, then, otherwise := e.Args[0], e.Args[1], e.Args[2]
		if isNative(test, "Naturals!<", "Naturals!>", `Naturals!\leq`, `Naturals!\geq`) && isPair(test.Args[0], test.Args[1], then, otherwise) {
			return then, otherwise
		}
	case len(e.Args) != 2:
	case e.Op == ir.Union, e.Op == ir.Intersect, isNative(e, "Naturals!+", "Naturals!*"):
		return e.Args[0], e.Args[1]
	case e.Op == ir.Call && !e.Def.Recursive:
		first, second := &ir.Expr{Op: ir.ParamRef, Param: e.Def.Params[0]}, &ir.Expr{Op: ir.ParamRef, Param: e.Def.Params[1]}
		if a, b := commutingOperands(e.Def.Body); a != nil && isPair(a, b, first, second) {
			return e.Args[0], e.Args[1]
		}
	}
	return nil, nil
}

// accumulates reports whether the operator of a fold only combines its second parameter with
// a term that does not use that parameter, so that the order of the fold does not matter.
func accumulates(d *ir.Def) bool {
	if d == nil {
		return false
	}
	isTotal := func(x *ir.Expr) bool { return x.Op == ir.ParamRef && x.Param == d.Params[1] }
	term, total := commutingOperands(d.Body)
	if term != nil && isTotal(term) {
		term, total = total, term
	}
	return term != nil && isTotal(total) && !ir.Contains(term, isTotal)
}

func isNative(e *ir.Expr, names ...string) bool {
	return e.Op == ir.Builtin && slices.Contains(names, e.Text)
}

// isPair reports whether a and b are x and y, in either order.
func isPair(a, b, x, y *ir.Expr) bool {
	isInOrder, isSwapped := isSame(a, x) && isSame(b, y), isSame(a, y) && isSame(b, x)
	return isInOrder || isSwapped
}

// isSame reports whether two expressions have the same form and bind no identifier.
func isSame(a, b *ir.Expr) bool {
	isPlain := len(a.Defs)+len(a.Bounds)+len(a.Updates)+len(b.Defs)+len(b.Bounds)+len(b.Updates) == 0
	hasSameLiteral := a.Int == b.Int && a.Text == b.Text && slices.Equal(a.Fields, b.Fields)
	hasSameTarget := a.Var == b.Var && a.Param == b.Param && a.Def == b.Def
	isSameNode := a.Op == b.Op && hasSameLiteral && hasSameTarget
	return isPlain && isSameNode && slices.EqualFunc(a.Args, b.Args, isSame)
}
