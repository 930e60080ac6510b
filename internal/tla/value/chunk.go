package value

// This file stores a large set or function as a tree of chunks, so that values that
// differ in a few items share most of their memory.

// chunkItems is the number of items in a chunk of a function, and the average for a set.
const chunkItems = 64

// Split returns a canonical value from which Join restores v. Two values are equal exactly
// if their results are. Split fails where Intern does, but it does not intern a large v.
//
// The result is <<v>> for a small value. Otherwise it is <<domain, size, height, tree>>,
// where the domain is TRUE for a set and FALSE for a sequence. A tree of height 0 is a tuple
// of items, and any other is a tuple of trees.
func (h *Heap) Split(v Value) Value {
	if h.Kind(v) == KindSymbolic {
		v = h.Expand(v)
	}
	if h.Kind(v) < KindTuple || len(h.Items(v)) <= chunkItems {
		return h.Intern(h.Tuple(v))
	}
	domain := Bool(h.IsSet(v))
	if h.is(v, KindFunc) {
		domain = h.Intern(h.node(v).domain)
	}
	items, height := h.Items(v), 0
	for ; len(items) > chunkItems; height++ {
		_, chunks := h.allocate(KindTuple, None, len(items)/2+1)
		for chunks = chunks[:0]; len(items) > 0; {
			n := h.chunkLength(items, domain == True)
			chunks, items = append(chunks, h.internChunk(items[:n], len(chunks)+height*len(h.chunks)/3)), items[n:]
		}
		items = chunks
	}
	return h.Intern(h.Tuple(domain, h.Int(len(h.Items(v))), h.Int(height), h.table.intern(KindTuple, None, items)))
}

// internChunk interns a tuple. It first tries the previous chunk at the same position.
func (h *Heap) internChunk(items []Value, position int) Value {
	recent := &h.chunks[position%len(h.chunks)]
	if *recent == None || !equalWords(h.Items(*recent), items) {
		*recent = h.Intern(h.Tuple(items...))
	}
	return *recent
}

// chunkLength returns the length of the first chunk, which is at least 2 unless fewer items
// are left. The elements of a set choose the boundaries, so an insertion changes only one chunk.
func (h *Heap) chunkLength(items []Value, isSet bool) int {
	if !isSet {
		return min(len(items), chunkItems)
	}
	for i := 1; i < len(items); i++ {
		if uint64(h.Intern(items[i]))*golden>>32%chunkItems == 0 {
			return i + 1
		}
	}
	return len(items)
}

// Join returns the value that Split stored. A large value is a temporary.
func (h *Heap) Join(split Value) Value {
	header := h.Items(split)
	if len(header) == 1 {
		return header[0]
	}
	kind, domain := KindFunc, header[0]
	switch domain {
	case True:
		kind, domain = KindSet, None
	case False:
		kind, domain = KindTuple, None
	}
	v, items := h.allocate(kind, domain, h.AsInt(header[1]))
	h.appendLeaves(items[:0], header[3], h.AsInt(header[2]))
	return v
}

func (h *Heap) appendLeaves(items []Value, tree Value, height int) []Value {
	if height == 0 {
		return append(items, h.Items(tree)...)
	}
	for _, child := range h.Items(tree) {
		items = h.appendLeaves(items, child, height-1)
	}
	return items
}
