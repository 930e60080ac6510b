package value

// Intern returns the canonical handle of v. It expands the symbolic sets in v,
// so it fails if one of them is infinite. The caller must not modify the items
// of v afterwards.
func (h *Heap) Intern(v Value) Value {
	if v.Canonical() {
		return v
	}
	return h.intern(v, 0)
}

func (h *Heap) intern(v Value, depth int) Value {
	if v.Canonical() {
		return v
	}
	n := h.node(v)
	if !v.Stable() && n.memo != 0 {
		return Value(n.memo)
	}
	checkDepth(depth)
	h.step()
	mark := h.Mark()
	var result Value
	switch {
	case n.kind() > KindSymbolic:
		result = h.intern(h.Expand(v), depth)
	case v.Stable():
		result = h.intern(h.build(n.kind(), n.domain, n.items()...), depth)
	default:
		// Replacing children by equal values does not change the value of v.
		if !n.domain.Canonical() {
			n.domain = h.intern(n.domain, depth+1)
		}
		items := n.items()
		for i, item := range items {
			if !item.Canonical() {
				items[i] = h.intern(item, depth+1)
			}
		}
		h.steps += len(items) / itemsPerStep
		result = h.table.intern(n.kind(), n.domain, items)
	}
	h.Release(mark)
	if !v.Stable() {
		n.memo = uint64(result)
	}
	return result
}

// Keep returns a stable handle of v without expanding symbolic sets.
// The result is canonical if v contains no symbolic set.
func (h *Heap) Keep(v Value) Value {
	if v.Stable() {
		return v
	}
	return h.keep(v, 0)
}

func (h *Heap) keep(v Value, depth int) Value {
	if v.Stable() {
		return v
	}
	checkDepth(depth)
	h.step()
	n := h.node(v)
	n.domain = h.keep(n.domain, depth+1)
	items := n.items()
	for i, item := range items {
		if !item.Stable() {
			items[i] = h.keep(item, depth+1)
		}
	}
	h.steps += len(items) / itemsPerStep
	return h.table.intern(n.kind(), n.domain, items)
}
