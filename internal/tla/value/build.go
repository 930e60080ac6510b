package value

import "slices"

// Begin starts a value whose size is not yet known. The caller adds items with
// Push, and passes the result of Begin to Drop or to one of the End methods.
// Other values may be started and finished in between.
func (h *Heap) Begin() int { return len(h.stack) }

// Push adds an item to the innermost unfinished value.
func (h *Heap) Push(v Value) {
	if len(h.stack) == cap(h.stack) {
		h.growStack(1)
	}
	h.stack = append(h.stack, v)
}

// PushAll pushes each of the items.
func (h *Heap) PushAll(items []Value) {
	if len(h.stack)+len(items) > cap(h.stack) {
		h.growStack(len(items))
	}
	h.stack = append(h.stack, items...)
}

// Pushed returns the items of an unfinished value. They are valid until the next Push.
func (h *Heap) Pushed(base int) []Value { return h.stack[base:] }

// Drop discards an unfinished value.
func (h *Heap) Drop(base int) { h.stack = h.stack[:base] }

// EndSet returns the set of the pushed items.
func (h *Heap) EndSet(base int) Value {
	v := h.Set(h.stack[base:]...)
	h.Drop(base)
	return v
}

// EndSortedSet is like EndSet for items in strictly ascending order.
func (h *Heap) EndSortedSet(base int) Value {
	if len(h.stack) == base {
		return EmptySet
	}
	v := h.build(KindSet, None, h.stack[base:]...)
	h.Drop(base)
	return v
}

// EndTuple returns the tuple of the pushed items.
func (h *Heap) EndTuple(base int) Value {
	v := h.Tuple(h.stack[base:]...)
	h.Drop(base)
	return v
}

// EndPairs returns the function whose keys and values were pushed alternately.
// The keys may be in any order, but they must be distinct.
func (h *Heap) EndPairs(base int) Value {
	pairs := h.stack[base:]
	_, offsets := h.NewTuple(len(pairs) / 2)
	for i := range offsets {
		offsets[i] = Value(2 * i)
	}
	slices.SortFunc(offsets, func(i, j Value) int {
		h.Pace(1)
		order := h.Compare(pairs[i], pairs[j])
		if order == 0 && i != j {
			Fail("%s occurs twice in the domain of a function", h.Brief(pairs[i]))
		}
		return order
	})
	domain, keys := h.allocate(KindSet, None, len(offsets))
	for i, offset := range offsets {
		keys[i] = pairs[offset]
	}
	f, values := h.NewFunc(domain)
	for i, offset := range offsets {
		values[i] = pairs[offset+1]
	}
	h.Drop(base)
	return f
}

// Tuple returns the tuple of the items.
func (h *Heap) Tuple(items ...Value) Value {
	if len(items) == 0 {
		return EmptyTuple
	}
	return h.build(KindTuple, None, items...)
}

// Set returns the set of the elements. If they are not comparable, the result
// is a symbolic set that supports only membership tests, as in TLC.
func (h *Heap) Set(elements ...Value) Value {
	if len(elements) == 0 {
		return EmptySet
	}
	s, items := h.allocate(KindSet, None, len(elements))
	copy(items, elements)
	if len(items) == 1 {
		return s
	}
	n, ok := h.sort(items)
	if ok && n == 1 && h.isUnordered(items[0]) {
		h.clash, ok = [2]Value{items[0], items[0]}, false
	}
	if !ok {
		return h.build(kindMixed, None, elements...)
	}
	h.node(s).head = makeHead(KindSet, n)
	return s
}

// sort moves the distinct items to the front in ascending order and returns
// their number. If two items are incomparable, it sets h.clash and returns false.
func (h *Heap) sort(items []Value) (n int, ok bool) {
	if !slices.ContainsFunc(items, func(v Value) bool { return !likeImmediates(v, items[0]) }) {
		slices.Sort(items)
		return len(slices.Compact(items)), true
	}
	const shortList, longList = 12, 64
	if len(items) > longList {
		slices.SortFunc(items, func(a, b Value) int {
			h.step()
			return int(h.compare(a, b, 0))
		})
	}
	// Unless it bisects, this insertion sort takes one comparison per item of a sorted list.
	bisect := len(items) > shortList && len(items) <= longList
	for _, item := range items {
		at, o := n, ordering(-1)
		for low := 0; low < at; {
			probe := at - 1
			if bisect {
				h.step()
				probe = (low + at) / 2
			}
			if o = h.compare(items[probe], item, 0); o == 1 {
				at = probe
			} else if low = probe + 1; o != -1 {
				break
			}
		}
		if o.incomparable() {
			return 0, false
		}
		if o != 0 {
			for i := n; i > at; i-- {
				items[i] = items[i-1]
			}
			items[at] = item
			n++
		}
	}
	return n, true
}
