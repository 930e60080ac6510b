package builtin

import "slices"

// The folds differ in the order of their operator's arguments. Only the left
// folds and foldBag pass the accumulated result first.

// foldSet visits each element once. TLC visits an element twice if it is in
// both operands of a symbolic union, which contradicts the definition.
func foldSet(h *heap, result, s, _ val, op Operator) val {
	for _, x := range h.Elements(s) {
		result = op.Call(x, result)
	}
	return result
}

func foldFunction(h *heap, result, f, _ val, op Operator) val {
	for _, x := range h.Values(f) {
		result = op.Call(x, result)
	}
	return result
}

func foldFunctionOnSet(h *heap, result, f, keys val, op Operator) val {
	if !h.IsFunc(f) {
		h.Mismatch("a function", f)
	}
	for _, key := range h.Elements(keys) {
		result = op.Call(h.Apply(f, key), result)
	}
	return result
}

func foldLeft(h *heap, result, s, _ val, op Operator) val {
	for _, x := range h.Sequence(s) {
		result = op.Call(result, x)
	}
	return result
}

func foldRight(h *heap, s, result, _ val, op Operator) val {
	for _, x := range slices.Backward(h.Sequence(s)) {
		result = op.Call(x, result)
	}
	return result
}

func foldLeftDomain(h *heap, result, s, _ val, op Operator) val {
	for i := range h.Sequence(s) {
		result = op.Call(result, h.Int(i+1))
	}
	return result
}

func foldRightDomain(h *heap, s, result, _ val, op Operator) val {
	for i := len(h.Sequence(s)); i > 0; i-- {
		result = op.Call(h.Int(i), result)
	}
	return result
}

func foldBag(h *heap, result, bag, _ val, op Operator) val {
	counts := h.Items(checkBag(h, bag))
	for i, x := range keysOf(h, bag) {
		for range h.AsInt(counts[i]) {
			result = op.Call(result, x)
		}
	}
	return result
}
