package value

// cachedListLimit is the size up to which the elements of a stable symbolic
// set are stored in the table when the set is first enumerated.
const cachedListLimit = 1 << 16

// enumeration selects the order in which the elements of a set are listed.
type enumeration uint32

const (
	// ascending is the order of Compare.
	ascending enumeration = iota
	// structural is the order of TLC's enumerators. It lists the operands of a
	// symbolic union one after another, so it can repeat elements.
	structural
)

type listKey struct {
	set   Value
	order enumeration
}

// Expand returns s as a KindSet.
func (h *Heap) Expand(s Value) Value { return h.list(s, ascending) }

// Elements returns the elements of s in ascending order. See Items.
func (h *Heap) Elements(s Value) []Value {
	if !h.is(s, KindSet) {
		s = h.Expand(s)
	}
	return h.Items(s)
}

// list returns the elements of s as a KindSet if they are known to be in
// ascending order, and otherwise as a KindTuple.
func (h *Heap) list(s Value, order enumeration) Value {
	if h.is(s, KindSet) {
		return s
	}
	if list := h.cachedList(s, order); list != None {
		return list
	}
	return h.computeList(s, order)
}

// cachedList is like list, but it returns None unless s is stable and small.
func (h *Heap) cachedList(s Value, order enumeration) Value {
	if !s.Stable() {
		return None
	}
	list, ok := h.lists[listKey{s, order}]
	if !ok {
		if h.Size(s) <= cachedListLimit {
			mark := h.Mark()
			list = h.Keep(h.computeList(s, order))
			h.Release(mark)
		}
		h.lists[listKey{s, order}] = list
	}
	return list
}

func (h *Heap) computeList(s Value, order enumeration) Value {
	var list Value
	s = h.degenerate(s)
	switch n := h.set(s); n.kind() {
	case KindSet:
		return s
	case kindMixed:
		return h.sortedSet(n.items())
	case kindUnion:
		base := h.Begin()
		for _, part := range n.items() {
			h.PushAll(h.Items(h.list(part, structural)))
		}
		list = h.EndTuple(base)
	case kindDifference:
		list = h.filter(h.list(n.item(0), structural), n.item(1), false)
	case kindIntersection:
		a, b := n.item(0), n.item(1)
		if !h.Enumerable(a) || h.Size(a) > max(h.Size(b), MaxElements) {
			a, b = b, a
		}
		list = h.filter(h.list(a, structural), b, true)
	default:
		list = h.generateList(s, order)
	}
	if order == ascending && h.is(list, KindTuple) {
		return h.sortedSet(h.Items(list))
	}
	return list
}

func (h *Heap) generateList(s Value, order enumeration) Value {
	it := h.generator(s, order, MaxElements)
	if it.remaining == 0 {
		return EmptySet
	}
	kind := KindTuple
	if it.Sorted() {
		kind = KindSet
	}
	list, items := h.allocate(kind, None, it.remaining)
	for i := range items {
		items[i] = it.generate()
	}
	return list
}

// sortedSet is like Set, but it fails for incomparable elements.
func (h *Heap) sortedSet(elements []Value) Value {
	s := h.Set(elements...)
	if h.is(s, kindMixed) {
		Fail("cannot compare %s with %s, in the set %s", h.describe(h.clash[0]), h.describe(h.clash[1]), h.Brief(s))
	}
	return s
}
