package eval

import (
	"mc/internal/tla/builtin"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// The native operators that the compiler treats specially, apart from arithmetic.
const (
	nativeLess        = "Naturals!<"
	nativeGreater     = "Naturals!>"
	nativeAtMost      = `Naturals!\leq`
	nativeAtLeast     = `Naturals!\geq`
	nativeRange       = "Naturals!.."
	nativeNat         = "Naturals!Nat"
	nativeInt         = "Integers!Int"
	nativeSeq         = "Sequences!Seq"
	nativeEval        = "TLC!TLCEval"
	nativeLen         = "Sequences!Len"
	nativeBagToSet    = "Bags!BagToSet"
	nativeSetToBag    = "Bags!SetToBag"
	nativeBagOfAll    = "Bags!BagOfAll"
	nativeCopiesIn    = "Bags!CopiesIn"
	nativeQuantify    = "FiniteSetsExt!Quantify"
	nativeFoldSet     = "FiniteSetsExt!FoldSet"
	nativeCardinality = "FiniteSets!Cardinality"
)

func isComparison(name string) bool {
	return name == nativeLess || name == nativeGreater || name == nativeAtMost || name == nativeAtLeast
}

func arithmetic(name string) func(a, b int) int {
	switch name {
	case "Naturals!+":
		return builtin.Add
	case "Naturals!-":
		return builtin.Sub
	case "Naturals!*":
		return builtin.Mul
	case "Naturals!%":
		return builtin.Mod
	case `Naturals!\div`:
		return builtin.Div
	}
	return nil
}

func (g *generator) comparison(n *node) testCode {
	op, _ := builtin.Lookup(n.text)
	left, right, general := g.value(n.args[0]), g.value(n.args[1]), op.Func
	// Every comparison is a < b+offset or its negation.
	offset, wanted := 0, n.text == nativeLess || n.text == nativeAtMost
	if n.text == nativeAtMost || n.text == nativeGreater {
		offset = 1
	}
	return func(m *Machine) bool {
		a, b := left(m), right(m)
		if a.IsSmallInt() && b.IsSmallInt() {
			return a.SmallInt() < b.SmallInt()+offset == wanted
		}
		return general(m.at(n), a, b, value.None, nil) == value.True
	}
}

func (n *node) isNative(name string) bool { return n.op == ir.Builtin && n.text == name }

func (g *generator) native(n *node) valueCode {
	if n.text == builtin.SameInEveryOrder {
		return g.sameInEveryOrder(n)
	}
	op, _ := builtin.Lookup(n.text)
	args, call := transform(n.args, g.value), op.Func
	var operator *lambda
	if last := len(args) - 1; len(n.slots) > 0 {
		operator = &lambda{n, args[last], int64(n.args[last].cost) + 2}
		args = args[:last]
	} else if last == 0 {
		operand := args[0]
		return func(m *Machine) value.Value {
			a := operand(m)
			return call(m.at(n), a, value.None, value.None, nil)
		}
	} else if last == 1 {
		left, right, onIntegers := args[0], args[1], arithmetic(n.text)
		return func(m *Machine) value.Value {
			a, b := left(m), right(m)
			h := m.at(n)
			if onIntegers != nil && a.IsSmallInt() && b.IsSmallInt() {
				return h.Int(onIntegers(a.SmallInt(), b.SmallInt()))
			}
			return call(h, a, b, value.None, nil)
		}
	}
	return func(m *Machine) value.Value {
		var values [3]value.Value
		for i, arg := range args {
			values[i] = arg(m)
		}
		m.lambda = operator
		return call(m.at(n), values[0], values[1], values[2], (*lambdaCaller)(m))
	}
}

// A lambda is the operator argument of a native operator.
type lambda struct {
	native *node
	body   valueCode
	cost   int64
}

// lambdaCaller presents Machine.lambda as a builtin.Operator without allocating.
type lambdaCaller Machine

func (c *lambdaCaller) Call(a, b value.Value) value.Value {
	m := (*Machine)(c)
	l := m.lambda
	slots := l.native.slots
	m.bind(slots[0].index, a)
	if len(slots) > 1 {
		m.bind(slots[1].index, b)
	}
	m.spend(l.cost)
	v := l.body(m)
	m.lambda, m.current = l, l.native
	return v
}
