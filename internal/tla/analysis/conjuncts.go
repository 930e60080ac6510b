package analysis

import "mc/internal/tla/ir"

// Conjuncts returns the conjuncts of a predicate and of the definitions that it names.
func Conjuncts(x *ir.Expr) (conjuncts []*ir.Expr) {
	switch {
	case IsName(x):
		return Conjuncts(x.Def.Body)
	case x.Op != ir.And:
		return []*ir.Expr{x}
	}
	for _, operand := range x.Args {
		conjuncts = append(conjuncts, Conjuncts(operand)...)
	}
	return conjuncts
}

// IsName reports whether x names a definition without parameters.
func IsName(x *ir.Expr) bool {
	return x.Op == ir.Call && len(x.Args) == 0 && !x.Def.Local && !x.Def.Recursive
}

// ConjunctsOf returns the operands of nested conjunctions.
func ConjunctsOf(x *ir.Expr) (conjuncts []*ir.Expr) {
	if x.Op != ir.And {
		return []*ir.Expr{x}
	}
	for _, operand := range x.Args {
		conjuncts = append(conjuncts, ConjunctsOf(operand)...)
	}
	return conjuncts
}
