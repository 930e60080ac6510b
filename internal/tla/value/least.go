package value

// This file finds the least image of a state under a Group. The order of states is lexicographic,
// so each part of a state leaves fewer permutations for the following parts to try.

import (
	"math/bits"
	"slices"
)

const (
	// maxCosetWords bounds the total size of minimizer.cosets.
	maxCosetWords = 1 << 21
	// maxSourceEntries bounds the total size of minimizer.sources.
	maxSourceEntries = 1 << 23
	// minSorted is the number of permutations from which sorting the values of a function pays.
	minSorted = 24
)

// A Coset numbers a set of permutations that have tied for the least image of a prefix of a state.
type Coset uint32

// These cosets have fixed numbers.
const (
	WholeGroup Coset = iota
	IdentityOnly
)

type minimizer struct {
	cosets     [][]uint32 // each is sorted
	cosetIDs   map[string]Coset
	cosetWords int
	minima     *[1 << symmetryCacheBits]minimum // nil until the first call of Trim

	transversals map[Coset][]int // see Orbit

	sources       map[Value][]uint16 // see sourcesOf
	sourceEntries int

	ties, spare, counts []uint32 // scratch space
	key                 []byte   // scratch space
}

// minimum is the least image of a value under a coset. The permutations that
// produce this image form the coset ties.
type minimum struct {
	value, image Value
	coset, ties  Coset
}

// Trim prepares p for calls of Minimize. It reports whether earlier cosets have lost their numbers.
func (p *Permuter) Trim() bool {
	if p.minima != nil && p.cosetWords <= maxCosetWords {
		return false
	}
	if p.minima == nil {
		p.images = make([]cachedImage, 1<<symmetryCacheBits)
	}
	p.minimizer = minimizer{cosets: [][]uint32{identityOf(p.group.Len())}, cosetIDs: map[string]Coset{},
		minima: new([1 << symmetryCacheBits]minimum), sources: map[Value][]uint16{}, transversals: map[Coset][]int{}}
	p.cosetID([]uint32{0})
	return true
}

// Least sets dst to the lexicographically least image of state under the
// group, which is the representative that TLC uses. dst may be state.
func (p *Permuter) Least(dst, state []Value) {
	p.Trim()
	coset := WholeGroup
	for i, v := range state {
		dst[i], coset = p.Minimize(v, coset)
	}
}

// Minimize returns the least image of a canonical value under a coset, and the permutations that produce it.
func (p *Permuter) Minimize(v Value, coset Coset) (Value, Coset) {
	if coset == IdentityOnly || !p.heap.table.containsModels(v) {
		return v, coset
	}
	m := &p.minima[symmetrySlot(v, uint32(coset))]
	if m.value != v || m.coset != coset {
		*m = p.minimize(v, coset)
	}
	return m.image, m.ties
}

func (p *Permuter) minimize(v Value, coset Coset) minimum {
	h, perms := p.heap, p.cosets[coset]
	defer h.Release(h.Mark())
	if len(perms) >= minSorted {
		if ranks := p.ranked(v); ranks != v {
			_, ties := p.Minimize(ranks, coset)
			return minimum{v, p.Image(int(p.cosets[ties][0]), v), coset, ties}
		}
	}
	p.ties = append(p.ties[:0], perms...)
	least, ties := p.narrow(v, p.ties, 0)
	m := minimum{v, h.Intern(least), coset, coset}
	if len(ties) < len(perms) {
		slices.Sort(ties)
		m.ties = p.cosetID(ties)
	}
	return m
}

// ranked sorts the values of a function that has model values only in its domain, and replaces
// each by its rank. The same permutations minimize both functions, and far more functions share
// the result. It returns any other value unchanged.
func (p *Permuter) ranked(v Value) Value {
	h := p.heap
	domain := h.DomainID(v)
	if domain == None || slices.ContainsFunc(h.Items(v), h.table.containsModels) {
		return v
	}
	_, sorted := h.allocate(KindTuple, None, len(h.Items(v)))
	copy(sorted, h.Items(v))
	slices.SortFunc(sorted, h.Order)
	sorted = slices.Compact(sorted)
	ranks, items := h.allocate(KindFunc, domain, len(h.Items(v)))
	for i, item := range h.Items(v) {
		rank, _ := slices.BinarySearchFunc(sorted, item, h.Order)
		items[i] = h.Int(rank)
	}
	return h.Intern(ranks)
}

// narrow returns the least image of a canonical value under some permutations, and those
// that produce it. The image may be a temporary, and the ties overwrite a prefix of perms.
func (p *Permuter) narrow(v Value, perms []uint32, depth int) (least Value, ties []uint32) {
	h := p.heap
	if !h.table.containsModels(v) {
		return v, perms
	}
	if len(perms) > 2 && h.IsFunc(v) {
		if sources, fixed := p.sourcesOf(h.DomainID(v)); fixed {
			return p.narrowFunction(h.node(v), sources, perms, depth+1)
		}
	}
	least, ties = p.image(perms[0], v, depth), perms[:1]
	for _, perm := range perms[1:] {
		mark := h.Mark()
		if p.startsAfter(perm, v, least) {
			h.Release(mark)
			continue
		}
		image := p.image(perm, v, depth)
		o := h.compare(image, least, 0)
		if o < 0 {
			least, ties = image, ties[:0]
		} else {
			h.Release(mark)
		}
		if o <= 0 {
			ties = append(ties, perm)
		}
	}
	return least, ties
}

// narrowFunction is narrow for a function whose images have its domain. It finds one value at a time.
func (p *Permuter) narrowFunction(f *node, sources []uint16, perms []uint32, depth int) (Value, []uint32) {
	checkDepth(depth)
	h := p.heap
	least, items := h.allocate(f.kind(), f.domain, f.len())
	for i := range items {
		if sources == nil {
			items[i], perms = p.narrow(f.item(i), perms, depth)
			continue
		}
		source, kept := sources[i*p.group.Len():], 0
		p.sortBySource(perms, source, len(items))
		for rest := perms; len(rest) > 0; {
			from, n := source[rest[0]], 1
			for n < len(rest) && source[rest[n]] == from {
				n++
			}
			image, ties := p.narrow(f.item(int(from)), rest[:n], depth)
			o := ordering(-1)
			if kept > 0 {
				o = h.compare(image, items[i], depth)
			}
			if o < 0 {
				items[i], kept = image, 0
			}
			if o <= 0 {
				kept += copy(perms[kept:], ties)
			}
			rest = rest[n:]
		}
		perms = perms[:kept]
	}
	return least, perms
}

// sortBySource makes the permutations with the same source adjacent. The sources are less than n.
func (p *Permuter) sortBySource(perms []uint32, source []uint16, n int) {
	if len(perms) <= n {
		slices.SortFunc(perms, func(a, b uint32) int { return int(source[a]) - int(source[b]) })
		return
	}
	p.spare, p.counts = append(p.spare[:0], perms...), append(p.counts[:0], make([]uint32, n+1)...)
	starts := p.counts
	for _, perm := range perms {
		starts[source[perm]+1]++
	}
	for i := range n {
		starts[i+1] += starts[i]
	}
	for _, perm := range p.spare {
		perms[starts[source[perm]]] = perm
		starts[source[perm]]++
	}
}

// sourcesOf reports whether every permutation maps a domain to itself, and the table for it is
// affordable. The table gives, for each key and then for each permutation, the index of the key
// whose image it is. It is nil if the domain has no model values.
func (p *Permuter) sourcesOf(domain Value) (sources []uint16, fixed bool) {
	h := p.heap
	if !h.table.containsModels(domain) {
		return nil, true
	}
	if known := p.sources[domain]; known != nil {
		return known, true
	}
	keys, count := h.Items(domain), p.group.Len()
	defer h.Release(h.Mark())
	if len(keys) >= 1<<16 || len(keys) > (maxSourceEntries-p.sourceEntries)/count ||
		slices.ContainsFunc(p.group.generators, func(perm int) bool { return h.compare(p.image(uint32(perm), domain, 0), domain, 0) != 0 }) {
		return nil, false
	}
	sources = make([]uint16, len(keys)*count)
	for perm := range count {
		for from, key := range keys {
			mark := h.Mark()
			sources[h.locate(domain, p.image(uint32(perm), key, 0))*count+perm] = uint16(from)
			h.Release(mark)
		}
	}
	p.sources[domain], p.sourceEntries = sources, p.sourceEntries+len(sources)
	return sources, true
}

// startsAfter reports whether v is a set whose image is known to be greater than
// least, which is another image of v. It avoids sorting the image.
func (p *Permuter) startsAfter(perm uint32, v, least Value) bool {
	h := p.heap
	elements, _ := h.Explicit(v)
	if len(elements) < 4 || len(elements) > 64 {
		return false
	}
	// The least element that is in only one of the two sets decides their order.
	rival, first := h.Items(least), None
	var common uint64
	for _, x := range elements {
		y := p.image(perm, x, 1)
		if !y.Canonical() {
			return false
		}
		if i := slices.Index(rival, y); i >= 0 {
			common |= 1 << i
		} else if first == None || h.compare(y, first, 1) < 0 {
			first = y
		}
	}
	return first != None && h.compare(first, rival[bits.TrailingZeros64(^common)], 1) > 0
}

func (p *Permuter) cosetID(perms []uint32) Coset {
	p.key = appendWords(p.key[:0], perms)
	id, ok := p.cosetIDs[string(p.key)]
	if !ok {
		id = Coset(len(p.cosets))
		p.cosetIDs[string(p.key)] = id
		p.cosets = append(p.cosets, slices.Clone(perms))
		p.cosetWords += len(perms)
	}
	return id
}
