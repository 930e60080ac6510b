package builtin

import "mc/internal/tla/value"

// The operators with which package eval audits a symmetry. No module can name them.
// Their first operand is an order; see value.EveryOrder.
const (
	First   = "Order!First"   // of a set
	Sorted  = "Order!Sorted"  // the elements of a set
	Values  = "Order!Values"  // of a function
	ValueOn = "Order!ValueOn" // the values of a function for a set of keys
	Copies  = "Order!Copies"  // the elements of a bag
	Renamed = "Order!Renamed" // any value
	Unknown = "Order!Unknown" // always depends on the order

	// FirstSubset is First for a set that may be a result of kSubset.
	FirstSubset = "Order!FirstSubset"

	// SameInEveryOrder is the result of its operator for each order. Package eval implements it.
	SameInEveryOrder = "Order!Same"
)

var inOrder = map[string]Op{
	First:   binary(func(h *heap, order, s val) val { return h.First(h.AsInt(order), s) }),
	Sorted:  binary(func(h *heap, order, s val) val { return h.Sorted(h.AsInt(order), s) }),
	Renamed: binary(func(h *heap, order, v val) val { return h.Renamed(h.AsInt(order), v) }),
	Values:  binary(func(h *heap, order, f val) val { return valuesOn(h, order, f, h.Domain(f), nil) }),
	ValueOn: native(valuesOn, 0, 0, 0),
	Copies: binary(func(h *heap, order, bag val) val {
		var all []val
		for _, x := range h.Items(h.Sorted(h.AsInt(order), h.Domain(checkBag(h, bag)))) {
			for range h.AsInt(h.Apply(bag, x)) {
				all = append(all, x)
			}
		}
		return h.Tuple(all...)
	}),
	FirstSubset:      binary(func(h *heap, order, s val) val { return h.FirstSubset(h.AsInt(order), s) }),
	Unknown:          unary(func(*heap, val) val { panic(value.ErrOrder) }),
	SameInEveryOrder: {Params: []int{0, 1}},
}

func valuesOn(h *heap, order, f, keys val, _ Operator) val {
	var all []val
	for _, key := range h.Items(h.Sorted(h.AsInt(order), keys)) {
		all = append(all, h.Apply(f, key))
	}
	return h.Tuple(all...)
}
