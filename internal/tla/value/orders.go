package value

// This file orders values as they would be ordered after a permutation. An order is the
// index of a permutation of the table's group, or EveryOrder.

import "slices"

// EveryOrder asks for the result on which all orders agree. If they do not, the operation panics with ErrOrder.
const EveryOrder = -1

// ErrOrder says that a result depends on the order or the names of permuted values.
var ErrOrder = &Error{Class: Evaluation, Message: "the result depends on the order of values that SYMMETRY permutes"}

// SetOrders sets the group that defines the orders. It must be called once, before they are used.
func (t *Table) SetOrders(g *Group) { t.orders.Store(g) }

// Orders returns the number of orders.
func (h *Heap) Orders() int { return h.table.orders.Load().Len() }

// imageIn returns the image of v under an order's permutation. The result may be a temporary.
func (h *Heap) imageIn(order int, v Value) Value {
	if h.orderer == nil {
		h.orderer = h.NewPermuter(h.table.orders.Load())
	}
	return h.orderer.image(uint32(order), h.Intern(v), 0)
}

// SpreadOrder returns the order with index i in a listing of all orders whose neighbors have little in
// common, so that a comparison meets a difference early. The group lists its subgroups first.
func (h *Heap) SpreadOrder(i int) int {
	const prime = 1_000_003 // greater than MaxPermutations
	return int(int64(i) * prime % int64(h.Orders()))
}

// inOrder returns result(order), where an order of EveryOrder stands for all of them. If
// they disagree, it records the candidates of a CHOOSE, which may be None, for TakeTie.
func (h *Heap) inOrder(order int, candidates Value, result func(order int) Value) Value {
	first := result(max(order, 0))
	for i := 1; order == EveryOrder && i < h.Orders(); i++ {
		if h.Equal(first, result(h.SpreadOrder(i))) {
			continue
		}
		if h.tie = candidates; candidates != None {
			h.tie = h.Intern(candidates)
		}
		panic(ErrOrder)
	}
	return first
}

// TakeTie returns the candidates of the CHOOSE that has panicked with ErrOrder since the last call, or None.
func (h *Heap) TakeTie() (candidates Value) {
	candidates, h.tie = h.tie, None
	return candidates
}

// Renamed returns the image of v in an order.
func (h *Heap) Renamed(order int, v Value) Value {
	return h.inOrder(order, None, func(order int) Value { return h.imageIn(order, v) })
}

// First returns the least element of a set in an order.
func (h *Heap) First(order int, set Value) Value {
	elements := h.Elements(set)
	switch len(elements) {
	case 0:
		Fail("CHOOSE has no candidate")
	case 1:
		return elements[0]
	}
	return h.inOrder(order, set, func(order int) Value {
		least, image := elements[0], h.imageIn(order, elements[0])
		for _, x := range elements[1:] {
			if other := h.imageIn(order, x); h.Compare(other, image) < 0 {
				least, image = x, other
			}
		}
		return least
	})
}

// Sorted returns the sequence of the elements of a set in an order.
func (h *Heap) Sorted(order int, set Value) Value {
	elements := h.Elements(set)
	if len(elements) < 2 {
		return h.Tuple(elements...)
	}
	pairs, sorted := make([][2]Value, len(elements)), make([]Value, len(elements))
	return h.inOrder(order, None, func(order int) Value {
		for i, x := range elements {
			pairs[i] = [2]Value{h.imageIn(order, x), x}
		}
		slices.SortFunc(pairs, func(a, b [2]Value) int { return h.Compare(a[0], b[0]) })
		for i, pair := range pairs {
			sorted[i] = pair[1]
		}
		return h.Tuple(sorted...)
	})
}
