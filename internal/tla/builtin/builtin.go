// Package builtin implements the native operators of the standard and
// community modules.
//
// An operator is native if TLC replaces its definition by Java code, or if it
// is common in inner loops. Where the definition leaves the result open, as in
// SetToSeq and the folds, the operator returns what TLC returns. Operators
// report errors like package value, by a panic with a *value.Error.
//
// # Differences from TLC
//
// In these cases TLC's result depends on how it represents an operand:
//
//   - TLC's FoldSet, SumSet and similar folds visit an element twice if it is in two
//     operands of a symbolic union. SumSet(UNION SUBSET {1, 2}) is 6 there and 3 here.
//   - TLC's FoldBag follows the order in which @@ built the bag, not the sorted order.
//   - TLC's SVGElemToString may list attributes in the order in which the record was built.
//   - TLC's BagOfAll rejects a LAMBDA whose body is a literal.
package builtin

import (
	"strings"

	"mc/internal/tla/value"
)

// Operator is the operator argument of a higher-order operator.
type Operator interface {
	// Call applies the operator. For a unary operator, b is value.None.
	Call(a, b value.Value) value.Value
}

// Func evaluates a native operator. a, b and c are its value arguments in
// order. op is its operator argument, whichever position that has.
// A Func never releases temporaries that op created.
type Func func(h *value.Heap, a, b, c value.Value, op Operator) value.Value

// Op describes a native operator.
type Op struct {
	Params []int // the arity of each parameter; 0 for a value
	Impure bool  // the operator writes output, so a result must not be cached
	Func   Func
}

// These aliases shorten the signatures in this package.
type (
	heap = value.Heap
	val  = value.Value
)

// Lookup returns the operator with a name of the form "Module!Name".
func Lookup(name string) (Op, bool) {
	if op, ok := inOrder[name]; ok {
		return op, true
	}
	module, name, _ := strings.Cut(name, "!")
	op, ok := modules()[module][name]
	return op, ok
}

func constant(v val) Op {
	return native(func(*heap, val, val, val, Operator) val { return v })
}

func unary(f func(*heap, val) val) Op {
	return native(func(h *heap, a, _, _ val, _ Operator) val { return f(h, a) }, 0)
}

func binary(f func(*heap, val, val) val) Op {
	return native(func(h *heap, a, b, _ val, _ Operator) val { return f(h, a, b) }, 0, 0)
}

func arithmetic(f func(a, b int) int) Op {
	return binary(func(h *heap, a, b val) val { return h.Int(f(h.AsInt(a), h.AsInt(b))) })
}

func unaryArithmetic(f func(int) int) Op {
	return unary(func(h *heap, a val) val { return h.Int(f(h.AsInt(a))) })
}

func comparison(f func(a, b int) bool) Op {
	return binary(func(h *heap, a, b val) val { return value.Bool(f(h.AsInt(a), h.AsInt(b))) })
}

func native(f Func, params ...int) Op { return Op{Params: params, Func: f} }

func impure(op Op) Op {
	op.Impure = true
	return op
}

// holds applies a unary predicate.
func holds(h *heap, test Operator, x val) bool { return h.AsBool(test.Call(x, value.None)) }
