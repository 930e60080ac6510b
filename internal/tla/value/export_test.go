package value

// Product returns the Cartesian product of the sets.
func (h *Heap) Product(sets ...Value) Value { return h.symbolic(kindProduct, None, sets...) }
