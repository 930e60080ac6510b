package value

const (
	// A Permuter has small caches until it first finds a least image.
	smallCacheBits, symmetryCacheBits = 12, 16
	// internAfter is the number of requests after which an image is interned.
	// Interning every image would multiply the table by the size of the group.
	internAfter = 3
)

// Permuter applies a Group to canonical values. It belongs to one Heap.
type Permuter struct {
	heap  *Heap
	group *Group

	images   []cachedImage
	inverses []int // by permutation; nil until it is needed
	minimizer
}

type cachedImage struct {
	value, image   Value // image is None until it is interned
	perm, requests uint32
}

func symmetrySlot(v Value, n uint32) uint32 {
	return (uint32(v)*(golden>>32)>>(32-symmetryCacheBits) + n) % (1 << symmetryCacheBits)
}

// NewPermuter returns a Permuter that uses the arena of h.
func (h *Heap) NewPermuter(g *Group) *Permuter {
	return &Permuter{heap: h, group: g, images: make([]cachedImage, 1<<smallCacheBits)}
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
