package logic

// This file decides from the form of a formula that it has finitely many solutions.

import "slices"

// Finite returns the formula that finitely many values of the integer variable x satisfy member.
// The result is True if the form of member shows that.
func (b *Builder) Finite(x, member *Term) *Term {
	if b.confines(member, x, []*Term{x}) {
		return b.True
	}
	limit := b.Variable(Int)
	return b.Exists([]*Term{limit}, b.Forall([]*Term{x}, b.Implies(member, b.Between(b.Subtract(b.Zero, limit), x, limit))))
}

// confines reports whether f allows only finitely many values of x, which is one of the open
// variables. The open variables range over all their values, and the others are fixed.
func (b *Builder) confines(f, x *Term, open []*Term) bool {
	if x.sort != Int {
		return x.sort != Handle
	}
	return b.limits(f, x, 1, open) && b.limits(f, x, -1, open)
}

// limits is like confines for an upper bound on sign * x.
func (b *Builder) limits(f, x *Term, sign int64, open []*Term) bool {
	known := map[*Term]bool{}
	var implies func(f *Term) bool
	implies = func(f *Term) (result bool) {
		if b.Spend(1); !contains(f.free, x) {
			return f == b.False
		}
		if result, ok := known[f]; ok {
			return result
		}
		switch t := positive(f); {
		case t.op == opAnd && t == f:
			result = slices.ContainsFunc(t.args, implies)
		case t.op == opAnd:
			result = !slices.ContainsFunc(t.args, func(a *Term) bool { return !implies(b.Not(a)) })
		case t.op == opIf && t == f:
			result = (implies(t.args[0]) || implies(t.args[thenBranch])) && (implies(b.Not(t.args[0])) || implies(t.args[elseBranch]))
		case t.op == opIf:
			result = implies(b.If(t.args[0], b.Not(t.args[thenBranch]), b.Not(t.args[elseBranch])))
		case t.op == opForall && t != f:
			result = b.limits(b.Not(t.body()), x, sign, b.stillOpen(b.Not(t.body()), t.variables(), open))
		case t.op == opAtMost && t == f:
			result = sign*factorOf(t.args[0], x, open) > 0
		case t.op == opAtMost:
			result = sign*factorOf(t.args[0], x, open) < 0
		case t.op == opZero && t == f:
			result = factorOf(t.args[0], x, open) != 0
		case t.op == opApply && t == f:
			result = isElementOfFinite(t, x, open)
		}
		known[f] = result
		return result
	}
	return implies(f)
}

// stillOpen returns the open variables, and those of the further variables that f does not confine.
func (b *Builder) stillOpen(f *Term, variables, open []*Term) []*Term {
	open = slices.Concat(open, variables)
	for before := -1; before != len(open); {
		before = len(open)
		for _, v := range variables {
			if i := slices.Index(open, v); i >= 0 && b.confines(f, v, open) {
				open = slices.Delete(open, i, i+1)
			}
		}
	}
	return open
}

func dependsOn(t *Term, variables []*Term) bool {
	return slices.ContainsFunc(t.free, func(v *Term) bool { return slices.Contains(variables, v) })
}

// factorOf returns the factor of x in a sum, or 0 if another summand depends on an open variable.
func factorOf(sum, x *Term, open []*Term) (factor int64) {
	_, factors, summands := linear(sum)
	for i, summand := range summands {
		if summand == x {
			factor = factors[i]
		} else if dependsOn(summand, open) {
			return 0
		}
	}
	return factor
}

// isElementOfFinite reports whether t says that x is part of an element of one finite set.
func isElementOfFinite(t, x *Term, open []*Term) (found bool) {
	parts := t.symbol.finiteIn
	for _, a := range slices.Backward(t.args) {
		if a.sort == Int && parts > 0 {
			found, parts = found || factorOf(a, x, open) != 0, parts-1
		} else if dependsOn(a, open) {
			return false
		}
	}
	return found
}
