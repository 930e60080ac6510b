package value

// Pick returns an element of a nonempty, finite set. The function below(n) must choose a
// number in 0..n-1. If it chooses uniformly, so does Pick. Pick does not list an interval
// or a set of subsets, functions, records or tuples.
func (h *Heap) Pick(s Value, below func(n int) int) Value {
	if h.IsSet(s) && !h.Enumerable(s) {
		Fail("cannot choose a random element of %s, because it is not enumerable", h.describe(s))
	}
	switch n := h.set(s); n.kind() {
	case kindRange:
		if low, high := h.bounds(s); low <= high {
			return h.Int(low + below(high-low+1))
		}
	case kindPowerSet:
		elements, base := h.Elements(n.item(0)), h.Begin()
		for _, x := range elements {
			if below(2) == 1 {
				h.Push(x)
			}
		}
		return h.EndSortedSet(base)
	case kindFuncSet:
		f, values := h.NewFunc(n.item(0))
		for i := range values {
			values[i] = h.Pick(n.item(1), below)
		}
		return f
	case kindProduct:
		kind := KindFunc
		if n.domain == None {
			kind = KindTuple
		}
		f, values := h.allocate(kind, n.domain, n.len())
		for i := range values {
			values[i] = h.Pick(n.item(i), below)
		}
		return f
	}
	elements := h.Elements(s)
	if len(elements) == 0 {
		Fail("cannot choose a random element of the empty set")
	}
	return elements[below(len(elements))]
}
