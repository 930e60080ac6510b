package logic

// This file builds connectives and conditionals.

import "slices"

// Truth returns True or False.
func (b *Builder) Truth(holds bool) *Term {
	if holds {
		return b.True
	}
	return b.False
}

// Not returns the negation of x.
func (b *Builder) Not(x *Term) *Term {
	if x.negation == nil {
		x.negation = b.formula(opNot, x)
		x.negation.negation = x
	}
	return x.negation
}

func conjuncts(x *Term) []*Term {
	if x.op == opAnd || x.op == opTrue {
		return x.args
	}
	return []*Term{x}
}

func contains(sorted []*Term, x *Term) bool {
	_, found := slices.BinarySearchFunc(sorted, x, byID)
	return found
}

// And returns the conjunction of the formulas.
func (b *Builder) And(formulas ...*Term) *Term {
	b.Spend(1)
	if slices.Contains(formulas, b.False) {
		return b.False
	}
	all := make([]*Term, 0, 16)
	for _, x := range formulas {
		all = append(all, conjuncts(x)...)
	}
	all = sortedSet(all)
	isMissing := func(x *Term) bool { return !contains(all, x) }
	for _, x := range all {
		if x.op == opNot && !slices.ContainsFunc(conjuncts(x.negation), isMissing) {
			return b.False
		}
	}
	switch len(all) {
	case 0:
		return b.True
	case 1:
		return all[0]
	}
	return b.formula(opAnd, all...)
}

// Without returns x without the conjuncts of known.
func (b *Builder) Without(x, known *Term) *Term {
	return b.And(slices.DeleteFunc(slices.Clone(conjuncts(x)), func(c *Term) bool { return contains(conjuncts(known), c) })...)
}

// Or returns the disjunction of the formulas.
func (b *Builder) Or(formulas ...*Term) *Term { return b.Not(b.And(Map(formulas, b.Not)...)) }

// Implies returns x => y.
func (b *Builder) Implies(x, y *Term) *Term { return b.Not(b.And(x, b.Not(y))) }

// The indexes of the branches among the arguments of a conditional.
const thenBranch, elseBranch = 1, 2

// branch returns a branch of t if t is a conditional on the condition, and otherwise t.
func branch(t, condition *Term, side int) *Term {
	if t.op == opIf && t.args[0] == condition {
		return t.args[side]
	}
	return t
}

// If returns x where the condition is true, and y elsewhere.
func (b *Builder) If(condition, x, y *Term) *Term {
	if condition.op == opNot {
		condition, x, y = condition.negation, y, x
	}
	switch x, y = branch(x, condition, thenBranch), branch(y, condition, elseBranch); {
	case condition == b.True || x == y:
		return x
	case x == b.True || x == condition:
		return b.Or(condition, y)
	case x == b.False:
		return b.And(b.Not(condition), y)
	case y == b.True:
		return b.Implies(condition, x)
	case y == b.False || y == condition:
		return b.And(condition, x)
	}
	return b.intern(opIf, min(x.sort, Atom), nil, nil, []*Term{condition, x, y})
}

// Lift replaces each leaf of a tree of conditionals by its result under f.
func (b *Builder) Lift(x *Term, f func(*Term) *Term) *Term {
	return b.liftBoth(x, x, func(x, _ *Term) *Term { return f(x) })
}

// liftBoth is like Lift for each combination of the leaves of two trees.
func (b *Builder) liftBoth(x, y *Term, f func(x, y *Term) *Term) *Term {
	if x.op != opIf && y.op != opIf {
		return f(x, y)
	}
	known := map[[2]*Term]*Term{}
	var lift func(x, y *Term) *Term
	lift = func(x, y *Term) *Term {
		top, key := x, [2]*Term{x, y}
		if x.op != opIf {
			top = y
		}
		if top.op != opIf {
			return f(x, y)
		}
		if c := top.args[0]; known[key] == nil {
			b.Spend(4)
			known[key] = b.If(c, lift(branch(x, c, thenBranch), branch(y, c, thenBranch)), lift(branch(x, c, elseBranch), branch(y, c, elseBranch)))
		}
		return known[key]
	}
	return lift(x, y)
}

// Equal returns x = y for two formulas, two integers or two atoms.
func (b *Builder) Equal(x, y *Term) *Term {
	switch {
	case x == y:
		return b.True
	case x.sort == Bool:
		return b.If(x, y, b.Not(y))
	case x.sort == Int:
		return b.liftBoth(x, y, func(x, y *Term) *Term { return b.isZero(b.Subtract(x, y)) })
	}
	return b.liftBoth(x, y, func(x, y *Term) *Term {
		if x == y || x.sort != y.sort || x.op == opLiteral {
			return b.Truth(x == y)
		}
		return b.formula(opSame, sortedSet([]*Term{x, y})...)
	})
}
