package logic

// This file builds integers and their comparisons.

import (
	"math"
	"slices"
)

// Number returns an integer constant.
func (b *Builder) Number(n int64) *Term { return b.intern(opSum, Int, nil, []int64{n}, nil) }

// linear returns t as a constant plus multiples of summands.
func linear(t *Term) (constant int64, factors []int64, summands []*Term) {
	if t.op == opSum {
		return t.numbers[0], t.numbers[1:], t.args
	}
	return 0, []int64{1}, []*Term{t}
}

// Add returns x + y.
func (b *Builder) Add(x, y *Term) *Term { return b.addMultiple(x, y, 1) }

// Subtract returns x - y.
func (b *Builder) Subtract(x, y *Term) *Term { return b.addMultiple(x, y, -1) }

// addMultiple returns x + n*y.
func (b *Builder) addMultiple(x, y *Term, n int64) *Term {
	return b.liftBoth(x, y, func(x, y *Term) *Term {
		xConstant, xFactors, xSummands := linear(x)
		yConstant, yFactors, ySummands := linear(y)
		numbers, summands := append(make([]int64, 0, 4), xConstant+n*yConstant), make([]*Term, 0, 4)
		for _, t := range sortedSet(slices.Concat(xSummands, ySummands)) {
			var factor int64
			if i := slices.Index(xSummands, t); i >= 0 {
				factor = xFactors[i]
			}
			if i := slices.Index(ySummands, t); i >= 0 {
				factor += n * yFactors[i]
			}
			if factor != 0 {
				numbers, summands = append(numbers, factor), append(summands, t)
			}
		}
		if slices.Equal(numbers, []int64{0, 1}) {
			return summands[0]
		}
		return b.intern(opSum, Int, nil, numbers, summands)
	})
}

// AtMost returns x <= y.
func (b *Builder) AtMost(x, y *Term) *Term {
	return b.liftBoth(x, y, func(x, y *Term) *Term {
		difference := b.Subtract(x, y)
		switch constant, factors, _ := linear(difference); {
		case len(factors) == 0:
			return b.Truth(constant <= 0)
		case factors[0] < 0:
			return b.Not(b.formula(opAtMost, b.Subtract(b.One, difference)))
		}
		return b.formula(opAtMost, difference)
	})
}

// Less returns x < y.
func (b *Builder) Less(x, y *Term) *Term { return b.Not(b.AtMost(y, x)) }

// Between returns low <= x <= high.
func (b *Builder) Between(low, x, high *Term) *Term {
	return b.And(b.AtMost(low, x), b.AtMost(x, high))
}

func (b *Builder) isZero(x *Term) *Term {
	switch constant, factors, _ := linear(x); {
	case len(factors) == 0:
		return b.Truth(constant == 0)
	case factors[0] < 0:
		x = b.Subtract(b.Zero, x)
	}
	return b.formula(opZero, x)
}

// Range returns the least and the greatest leaf of a tree of conditionals, if all are constants.
func (b *Builder) Range(x *Term) (low, high int64, ok bool) {
	low, high, ok = math.MaxInt64, math.MinInt64, true
	b.Lift(x, func(leaf *Term) *Term {
		n, isNumber := leaf.Number()
		low, high, ok = min(low, n), max(high, n), ok && isNumber
		return b.True
	})
	return low, high, ok
}

// Multiply returns x * y. A proof knows little about a product of two unknowns.
func (b *Builder) Multiply(x, y *Term) *Term {
	return b.liftBoth(x, y, func(x, y *Term) *Term {
		if n, ok := x.Number(); ok {
			return b.addMultiple(b.Zero, y, n)
		}
		if n, ok := y.Number(); ok {
			return b.addMultiple(b.Zero, x, n)
		}
		return b.arithmetic("*", x, y, b.productFact)
	})
}

// Divide returns x / y, rounded down. The result is arbitrary unless y is positive.
func (b *Builder) Divide(x, y *Term) *Term {
	return b.division("div", x, y, b.quotientFact, quotient)
}

// Modulo returns the remainder of Divide.
func (b *Builder) Modulo(x, y *Term) *Term {
	return b.division("mod", x, y, b.remainderFact, remainder)
}

func quotient(m, n int64) int64  { return (m - remainder(m, n)) / n }
func remainder(m, n int64) int64 { return (m%n + n) % n }

func (b *Builder) division(name string, x, y *Term, fact func(x, y, result *Term) *Term, compute func(m, n int64) int64) *Term {
	return b.liftBoth(x, y, func(x, y *Term) *Term {
		m, isNumber := x.Number()
		if n, _ := y.Number(); isNumber && n > 0 {
			return b.Number(compute(m, n))
		}
		return b.arithmetic(name, x, y, fact)
	})
}

// arithmetic applies an operator of SMT-LIB, of which a proof knows only one fact.
func (b *Builder) arithmetic(name string, x, y *Term, fact func(x, y, result *Term) *Term) *Term {
	t := b.Apply(name, Int, x, y)
	if f := t.symbol; !f.standard {
		m, n := b.Variable(Int), b.Variable(Int)
		f.standard, f.parameters, f.axiom = true, []*Term{m, n}, fact(m, n, b.Apply(name, Int, m, n))
	}
	return t
}
