package value

// Iterator visits the elements of a set. It keeps data in the arena, so a loop
// may release only to a mark that was taken after the Iterator was created.
type Iterator struct {
	listed   []Value // the unvisited elements, if they are stored
	unsorted bool

	// The other fields generate the elements of a symbolic set one at a time.
	form      Kind
	domain    Value // of the generated functions; None for tuples
	heap      *Heap
	remaining int
	last      int     // the greatest element of an interval
	source    []Value // the elements of the base set, or a list for each factor
	digits    []Value // the indexes that select the next element from source
}

// Iter returns an iterator in the order in which TLC assigns x' \in s.
// Like TLC, it repeats the elements that the operands of a symbolic union share.
func (h *Heap) Iter(s Value) Iterator { return h.iterator(s, structural) }

// IterChoose returns an iterator in ascending order, in which TLC binds the variable of CHOOSE or a quantifier.
func (h *Heap) IterChoose(s Value) Iterator { return h.iterator(s, ascending) }

func (h *Heap) iterator(s Value, order enumeration) Iterator {
	if h.is(s, KindSet) {
		return Iterator{listed: h.Items(s)}
	}
	list := h.cachedList(s, order)
	if list == None {
		s = h.degenerate(s)
		if kind := h.set(s).kind(); KindSet < kind && kind <= kindProduct {
			return h.generator(s, order, MaxEnumerated)
		}
		list = h.computeList(s, order)
	}
	return Iterator{listed: h.Items(list), unsorted: h.is(list, KindTuple)}
}

// Sorted reports whether the elements are known to be strictly ascending.
func (it *Iterator) Sorted() bool { return !it.unsorted }

// Next returns the next element, or None after the last.
func (it *Iterator) Next() Value {
	if len(it.listed) == 0 {
		return it.generate()
	}
	x := it.listed[0]
	it.listed = it.listed[1:]
	return x
}

// generator returns an iterator that computes at most limit elements on demand.
func (h *Heap) generator(s Value, order enumeration, limit int64) Iterator {
	n := h.node(s)
	it := Iterator{heap: h, form: n.kind()}
	var count int64
	switch it.form {
	case kindRange:
		_, it.last = h.bounds(s)
		count = h.count(s)
	case kindPowerSet:
		it.source = h.Elements(n.item(0))
		_, digits := h.NewTuple(len(it.source))
		it.digits = digits[:0]
		count = power(2, int64(len(it.source)))
	case kindKSubsets:
		it.source = h.Elements(n.item(0))
		_, it.digits = h.NewTuple(n.item(1).SmallInt())
		countUp(it.digits, 0)
		count = h.count(s)
	case kindFuncSet, kindProduct:
		count = it.startProduct(n, order)
	case kindMixedUnion:
		h.failMixedUnion(s)
	default:
		Fail("cannot enumerate the infinite set %s", h.Brief(s))
	}
	if count > limit {
		FailAs(Limit, "cannot enumerate %s, because it has more than %d elements", h.describe(s), limit)
	}
	it.remaining = int(count)
	return it
}

// startProduct lists the factors of a set of functions, records or tuples,
// and returns the number of combinations.
func (it *Iterator) startProduct(n *node, order enumeration) int64 {
	h := it.heap
	var shared Value // the list for every position of [S -> T]
	if n.kind() == kindFuncSet {
		var f Value
		f, it.source = h.NewFunc(n.item(0))
		it.domain = h.DomainID(f)
		if len(it.source) > 0 {
			shared = h.list(n.item(1), order)
		}
	} else {
		_, it.source = h.NewTuple(n.len())
		it.domain = n.domain
	}
	count := int64(1)
	for i := 0; i < len(it.source) && count > 0; i++ {
		list := shared
		if list == None {
			list = h.list(n.item(i), order)
		}
		it.source[i] = list
		it.unsorted = it.unsorted || h.is(list, KindTuple)
		count = times(count, int64(h.node(list).len()))
	}
	_, it.digits = h.NewTuple(len(it.source))
	clear(it.digits)
	return count
}

func (it *Iterator) generate() Value {
	if it.remaining == 0 {
		return None
	}
	it.remaining--
	it.heap.step()
	switch it.form {
	case kindRange:
		return it.heap.Int(it.last - it.remaining)
	case kindFuncSet, kindProduct:
		return it.nextFunction()
	}
	subset := it.subset()
	if it.remaining > 0 {
		it.advanceSubset()
	}
	return subset
}

// nextFunction returns the selected function. The last position varies fastest.
func (it *Iterator) nextFunction() Value {
	if len(it.source) == 0 {
		return EmptyTuple
	}
	h, kind := it.heap, KindFunc
	if it.domain == None {
		kind = KindTuple
	}
	f, values := h.allocate(kind, it.domain, len(it.source))
	for i, list := range it.source {
		values[i] = h.Items(list)[it.digits[i]]
	}
	for i := len(values) - 1; i >= 0; i-- {
		if it.digits[i]++; int(it.digits[i]) < h.node(it.source[i]).len() {
			break
		}
		it.digits[i] = 0
	}
	return f
}

// subset returns the selected subset.
func (it *Iterator) subset() Value {
	if len(it.digits) == 0 {
		return EmptySet
	}
	s, items := it.heap.allocate(KindSet, None, len(it.digits))
	for i, digit := range it.digits {
		items[i] = it.source[digit]
	}
	return s
}

// advanceSubset selects the next subset by size and then lexicographically.
func (it *Iterator) advanceSubset() {
	k := len(it.digits)
	for i := k - 1; i >= 0; i-- {
		if int(it.digits[i]) < len(it.source)-k+i {
			countUp(it.digits[i:], it.digits[i]+1)
			return
		}
	}
	it.digits = it.digits[:k+1]
	countUp(it.digits, 0)
}

func countUp(digits []Value, first Value) {
	for i := range digits {
		digits[i] = first + Value(i)
	}
}
