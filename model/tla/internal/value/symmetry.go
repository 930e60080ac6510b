package value

import (
	"math/bits"
	"slices"
)

const (
	// A Permuter has small caches until it first finds a least image.
	smallCacheBits, symmetryCacheBits = 12, 16
	// internAfter is the number of requests after which an image is interned.
	// Interning every image would multiply the table by the size of the group.
	internAfter = 3
	// maxCosetWords bounds the total size of Permuter.cosets.
	maxCosetWords = 1 << 21
)

// Permuter applies a Group to canonical values. It belongs to one Heap.
type Permuter struct {
	heap  *Heap
	group *Group

	// cosets numbers the sets of permutations that have tied for the least
	// image of a prefix of a state. Number 0 is the whole group.
	cosets     [][]uint32
	cosetIDs   map[string]uint32
	cosetWords int
	ties       []uint32 // scratch space
	key        []byte   // scratch space

	images []cachedImage
	minima *[1 << symmetryCacheBits]minimum // nil until the first call of Least
}

type cachedImage struct {
	value, image   Value // image is None until it is interned
	perm, requests uint32
}

// minimum is the least image of a value under a coset. The permutations that
// produce this image form the coset ties.
type minimum struct {
	value, image Value
	coset, ties  uint32
}

func symmetrySlot(v Value, n uint32) uint32 {
	return (uint32(v)*(golden>>32)>>(32-symmetryCacheBits) + n) % (1 << symmetryCacheBits)
}

// NewPermuter returns a Permuter that uses the arena of h.
func (h *Heap) NewPermuter(g *Group) *Permuter {
	return &Permuter{heap: h, group: g, images: make([]cachedImage, 1<<smallCacheBits)}
}

func (p *Permuter) resetCosets() {
	p.cosets = [][]uint32{identityOf(p.group.Len())}
	p.cosetIDs, p.cosetWords = map[string]uint32{}, 0
	p.minima = new([1 << symmetryCacheBits]minimum)
}

// Least sets dst to the lexicographically least image of state under the
// group, which is the representative that TLC uses. dst may be state.
func (p *Permuter) Least(dst, state []Value) {
	if p.minima == nil {
		p.images = make([]cachedImage, 1<<symmetryCacheBits)
	}
	if p.minima == nil || p.cosetWords > maxCosetWords {
		p.resetCosets()
	}
	var coset uint32
	for i, v := range state {
		if p.heap.table.containsModels(v) {
			m := &p.minima[symmetrySlot(v, coset)]
			if m.value != v || m.coset != coset {
				*m = p.minimize(v, coset)
			}
			v, coset = m.image, m.ties
		}
		dst[i] = v
	}
}

func (p *Permuter) minimize(v Value, coset uint32) minimum {
	h := p.heap
	defer h.Release(h.Mark())
	perms := p.cosets[coset]
	least := p.image(perms[0], v, 0)
	p.ties = append(p.ties[:0], perms[0])
	for _, perm := range perms[1:] {
		mark := h.Mark()
		if p.startsAfter(perm, v, least) {
			h.Release(mark)
			continue
		}
		image := p.image(perm, v, 0)
		o := h.compare(image, least, 0)
		if o < 0 {
			least, p.ties = image, p.ties[:0]
		} else {
			h.Release(mark)
		}
		if o <= 0 {
			p.ties = append(p.ties, perm)
		}
	}
	m := minimum{value: v, image: h.Intern(least), coset: coset, ties: coset}
	if len(p.ties) < len(perms) {
		m.ties = p.cosetID(p.ties)
	}
	return m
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

func (p *Permuter) cosetID(perms []uint32) uint32 {
	p.key = appendWords(p.key[:0], perms)
	id, ok := p.cosetIDs[string(p.key)]
	if !ok {
		id = uint32(len(p.cosets))
		p.cosetIDs[string(p.key)] = id
		p.cosets = append(p.cosets, slices.Clone(perms))
		p.cosetWords += len(perms)
	}
	return id
}

// Image returns the canonical image of a canonical value under the permutation with the given index.
func (p *Permuter) Image(permutation int, v Value) Value {
	return p.heap.Intern(p.image(uint32(permutation), v, 0))
}

// image returns the image of a canonical value. The result may be a temporary.
func (p *Permuter) image(perm uint32, v Value, depth int) Value {
	h := p.heap
	slot := &p.images[int(symmetrySlot(v, perm))&(len(p.images)-1)]
	if v.isNode() && slot.value == v && slot.perm == perm && slot.image != None {
		return slot.image
	}
	if perm == 0 || !h.table.containsModels(v) {
		return v
	}
	if !v.isNode() || h.is(v, KindModel) {
		return p.group.apply(perm, v)
	}
	entry := *slot
	if entry.value != v || entry.perm != perm {
		entry = cachedImage{value: v, perm: perm}
	}
	image := p.rebuild(perm, h.node(v), depth+1)
	if entry.requests++; entry.requests == internAfter {
		image = h.Intern(image)
		entry.image = image
	}
	*slot = entry
	return image
}

// rebuild returns the image of a set or function.
func (p *Permuter) rebuild(perm uint32, n *node, depth int) Value {
	checkDepth(depth)
	h := p.heap
	domain := p.image(perm, n.domain, depth)
	keysMove := h.table.containsModels(n.domain)
	result, items := h.allocate(n.kind(), domain, n.len())
	for i, item := range n.items() {
		if keysMove {
			i = h.locate(domain, p.image(perm, h.Items(n.domain)[i], depth))
		}
		items[i] = p.image(perm, item, depth)
	}
	if n.kind() == KindSet {
		return h.sortedSet(items)
	}
	return result
}
