package builtin

import "mc/internal/tla/value"

// The operators with which package eval audits a symmetry. No module can name them.
// Their first operand is an order; see value.EveryOrder. It can also be a pair <<S, x>>,
// which stands for all orders in which a CHOOSE among the candidates S picks x.
const (
	First   = "Order!First"   // of a set
	Sorted  = "Order!Sorted"  // the elements of a set
	Values  = "Order!Values"  // of a function
	ValueOn = "Order!ValueOn" // the values of a function for a set of keys
	Copies  = "Order!Copies"  // the elements of a bag
	Renamed = "Order!Renamed" // any value
	Unknown = "Order!Unknown" // always depends on the order

	// SameInEveryOrder is the result of its operator for each order. Package eval implements it.
	SameInEveryOrder = "Order!Same"
)

var inOrder = map[string]Op{
	First:   binary(choose),
	Sorted:  binary(func(h *heap, order, s val) val { return h.Sorted(orderIndex(h, order), s) }),
	Renamed: binary(func(h *heap, order, v val) val { return h.Renamed(orderIndex(h, order), v) }),
	Values:  binary(func(h *heap, order, f val) val { return valuesOn(h, order, f, h.Domain(f), nil) }),
	ValueOn: native(valuesOn, 0, 0, 0),
	Copies: binary(func(h *heap, order, bag val) val {
		var all []val
		for _, x := range h.Items(h.Sorted(orderIndex(h, order), h.Domain(checkBag(h, bag)))) {
			for range h.AsInt(h.Apply(bag, x)) {
				all = append(all, x)
			}
		}
		return h.Tuple(all...)
	}),
	Unknown:          unary(func(*heap, val) val { panic(value.ErrOrder) }),
	SameInEveryOrder: {Params: []int{0, 1}},
}

// orderIndex returns the index of an order. A result on which all orders agree is also that of a pair.
func orderIndex(h *heap, order val) int {
	if h.IsFunc(order) {
		return value.EveryOrder
	}
	return h.AsInt(order)
}

// winner returns the element that an order picks from a set, if it is a pair with those candidates. Otherwise it returns None.
func winner(h *heap, order, s val) val {
	if h.IsFunc(order) && h.Items(order)[0] == h.Intern(s) {
		return h.Items(order)[1]
	}
	return value.None
}

func choose(h *heap, order, s val) val {
	if x := winner(h, order, s); x != value.None {
		return x
	}
	return h.First(orderIndex(h, order), s)
}

func valuesOn(h *heap, order, f, keys val, _ Operator) val {
	var all []val
	for _, key := range h.Items(h.Sorted(orderIndex(h, order), keys)) {
		all = append(all, h.Apply(f, key))
	}
	return h.Tuple(all...)
}
