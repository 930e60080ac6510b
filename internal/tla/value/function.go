package value

// NewTuple returns a tuple of length n and its items, which the caller must fill.
func (h *Heap) NewTuple(n int) (Value, []Value) {
	if n == 0 {
		return EmptyTuple, nil
	}
	return h.allocate(KindTuple, None, n)
}

// NewFunc returns a function and its values, which the caller must fill in the
// order of Elements(domain).
func (h *Heap) NewFunc(domain Value) (Value, []Value) {
	if h.is(domain, kindRange) && h.Items(domain)[0] == smallInt(1) {
		return h.NewTuple(h.Cardinality(domain))
	}
	domain = h.Expand(domain)
	keys := h.Items(domain)
	if isOneToN(keys) {
		return h.NewTuple(len(keys))
	}
	return h.allocate(KindFunc, domain, len(keys))
}

// isOneToN reports whether the sorted keys are 1..n for some n >= 0.
func isOneToN(keys []Value) bool {
	n := len(keys)
	return n == 0 || keys[0] == smallInt(1) && keys[n-1] == smallInt(n)
}

// NewRecord is a faster NewFunc for an explicit set of n > 0 strings.
func (h *Heap) NewRecord(fields Value, n int) (Value, []Value) {
	return h.allocate(KindFunc, fields, n)
}

func (h *Heap) function(f Value) *node {
	if !h.IsFunc(f) {
		h.Mismatch("a function, record or sequence", f)
	}
	return h.node(f)
}

// Values is like Items, but it fails unless f is a function.
func (h *Heap) Values(f Value) []Value { return h.function(f).items() }

// Sequence is like Items, but it fails unless s is a sequence.
func (h *Heap) Sequence(s Value) []Value {
	if !h.is(s, KindTuple) {
		h.Mismatch("a sequence", s)
	}
	return h.Items(s)
}

// Domain returns DOMAIN f.
func (h *Heap) Domain(f Value) Value {
	n := h.function(f)
	if n.domain != None {
		return n.domain
	}
	return h.Range(1, n.len())
}

// DomainID returns the domain of a KindFunc, and None for any other value.
func (h *Heap) DomainID(f Value) Value {
	if f.isNode() {
		if n := h.node(f); n.kind() == KindFunc {
			return n.domain
		}
	}
	return None
}

// Apply returns f[x].
func (h *Heap) Apply(f, x Value) Value {
	if v := h.Find(f, x); v != None {
		return v
	}
	i := h.Index(f, x)
	switch {
	case i >= 0:
	case h.is(f, KindTuple) && h.Kind(x) == KindInt:
		Fail("index %s is outside the domain 1..%d of %s", h.Brief(x), h.node(f).len(), h.describe(f))
	case h.is(f, KindTuple):
		Fail("%s is outside the domain 1..%d of %s", h.describe(x), h.node(f).len(), h.describe(f))
	case h.IsRecord(f) && h.Kind(x) != KindString:
		Fail("%s is outside the domain of %s, whose field names are strings%s", h.describe(x), h.describe(f), h.TypeNote(x, h.DomainID(f)))
	case h.IsRecord(f):
		Fail("%s has no field %s", h.describe(f), h.Brief(x))
	default:
		Fail("%s is outside the domain of %s%s", h.Key(x), h.describe(f), h.TypeNote(x, h.DomainID(f)))
	}
	return h.Items(f)[i]
}

// Index returns the position of f[x] in Items(f), or -1 if x is outside the
// domain. It fails if x is not comparable with the elements of the domain.
func (h *Heap) Index(f, x Value) int {
	n := h.function(f)
	if n.domain != None {
		return max(-1, h.locate(n.domain, x))
	}
	if i := x - smallInt(1); i < Value(n.len()) {
		return int(i)
	}
	if n.len() > 0 && h.form(x) != KindInt && !h.IsUntypedModel(x) {
		Fail("cannot use %s as an index of %s", h.describe(x), h.describe(f))
	}
	return -1
}

// InDomain reports whether x \in DOMAIN f.
func (h *Heap) InDomain(f, x Value) bool { return h.Index(f, x) >= 0 }

// Clone returns a copy of the function f and its values, which the caller may
// replace until it first uses the copy.
func (h *Heap) Clone(f Value) (Value, []Value) {
	n := h.function(f)
	g, values := h.allocate(n.kind(), n.domain, n.len())
	copy(values, n.items())
	return g, values
}

// With returns [f EXCEPT ![x] = v], where i is Index(f, x).
func (h *Heap) With(f Value, i int, v Value) Value {
	n := h.node(f)
	old := n.items()
	if old[i] == v {
		return f
	}
	g, values := h.allocate(n.kind(), n.domain, len(old))
	copy(values, old)
	values[i] = v
	return g
}

// MapsTo returns key :> v.
func (h *Heap) MapsTo(key, v Value) Value {
	if key == smallInt(1) {
		return h.Tuple(v)
	}
	return h.build(KindFunc, h.build(KindSet, None, key), v)
}

// Extend returns f @@ (key :> v).
func (h *Heap) Extend(f, key, v Value) Value {
	oldDomain := h.DomainID(f)
	if oldDomain == None {
		if h.Find(f, key) != None {
			return f
		}
		return h.Merge(f, h.MapsTo(key, v))
	}
	at := h.locate(oldDomain, key)
	if at >= 0 {
		return f
	}
	kind, old := KindFunc, h.Items(f)
	domain, keys := h.allocate(KindSet, None, len(old)+1)
	insert(keys, h.Items(oldDomain), ^at, key)
	if key.IsSmallInt() && isOneToN(keys) {
		kind, domain = KindTuple, None
	}
	result, values := h.allocate(kind, domain, len(old)+1)
	insert(values, old, ^at, v)
	return result
}

// insert fills dst with the items of src and, at the given index, with v.
func insert(dst, src []Value, at int, v Value) {
	copy(dst, src[:at])
	dst[at] = v
	copy(dst[at+1:], src[at:])
}

// Merge returns f @@ g, in which f takes precedence.
func (h *Heap) Merge(f, g Value) Value {
	if h.is(f, KindFunc) && h.is(g, KindFunc) && h.node(g).len() == 1 {
		return h.Extend(f, h.Items(h.node(g).domain)[0], h.node(g).item(0))
	}
	large, small := f, g
	if len(h.Values(f)) < len(h.Values(g)) {
		large, small = g, f
	}
	oldDomain := h.Expand(h.Domain(large))
	oldKeys, oldValues, added := h.Items(oldDomain), h.Items(large), h.Items(small)
	domain, keys := h.allocate(KindSet, None, len(oldKeys)+len(added))
	keys = keys[:0]
	base := h.Begin()
	for i, key := range h.Elements(h.Domain(small)) {
		at, found := h.search(oldKeys, key)
		keys = append(keys, oldKeys[:at]...)
		h.PushAll(oldValues[:at])
		if !found || small == f {
			keys = append(keys, key)
			h.Push(added[i])
			if found {
				at++
			}
		}
		oldKeys, oldValues = oldKeys[at:], oldValues[at:]
	}
	keys = append(keys, oldKeys...)
	h.PushAll(oldValues)
	h.node(domain).head = makeHead(KindSet, len(keys))
	if len(keys) == h.node(oldDomain).len() {
		domain = oldDomain
	}
	result, values := h.NewFunc(domain)
	copy(values, h.stack[base:])
	h.Drop(base)
	return result
}
