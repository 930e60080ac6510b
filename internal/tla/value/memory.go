package value

import "unsafe"

// This file contains all uses of package unsafe.

// The low 30 bits of a node's handle are an address in units of eight bytes.
// The address consists of a chunk number and an offset in the chunk.
const (
	addressBits = 30
	unitBytes   = 8
	chunkBits   = 16
	chunkUnits  = 1 << chunkBits
	chunkCount  = 1 << (addressBits - chunkBits)
	headerUnits = 2
)

// node is the header of a stored value. The items follow it in memory. They
// are handles, except in the nodes of integers, strings and model values.
type node struct {
	head   uint32 // number of items << 8 | hasModels | kind
	domain Value  // the domain of a KindFunc or of a set of records, else None
	// memo is the content hash of a node in the table. In a temporary, it is
	// the result of Intern, or zero.
	memo uint64
}

// hasModels marks a node in the table that is or contains a model value.
const hasModels = 1 << 7

func makeHead(kind Kind, n int) uint32 { return uint32(n)<<8 | uint32(kind) }

func (n *node) kind() Kind { return Kind(n.head) &^ hasModels }

func (n *node) len() int { return int(n.head >> 8) }

func (n *node) items() []Value {
	return unsafe.Slice((*Value)(unsafe.Add(unsafe.Pointer(n), headerUnits*unitBytes)), n.head>>8)
}

// item returns item i without a bounds check.
func (n *node) item(i int) Value {
	return *(*Value)(unsafe.Add(unsafe.Pointer(n), headerUnits*unitBytes+4*i))
}

// equalWords is a faster slices.Equal for long slices.
func equalWords(a, b []Value) bool {
	bytes := func(s []Value) string { return unsafe.String((*byte)(unsafe.Pointer(unsafe.SliceData(s))), 4*len(s)) }
	return bytes(a) == bytes(b)
}

// StringOf is String without a copy of the text.
func (h *Heap) StringOf(text []byte) Value {
	return h.String(unsafe.String(unsafe.SliceData(text), len(text)))
}

// unitsFor returns the size of a node with n items.
func unitsFor(n int) Value { return headerUnits + Value(n+1)>>1 }

// directory maps chunk numbers to memory.
type directory [chunkCount]unsafe.Pointer

func (d *directory) node(v Value) *node {
	return (*node)(unsafe.Add(d[v>>chunkBits%chunkCount], v%chunkUnits*unitBytes))
}

// region allocates nodes at ascending addresses. A node never reaches the end
// of its block of memory, so top always lies in a mapped chunk.
type region struct {
	top, base, end Value
	dir            *directory
	// blocks holds the contiguous memory that starts at each chunk. A large
	// node extends over several chunks.
	blocks [][]uint64
	// grow, if set, is told of a new block of the given chunks before it is allocated.
	grow func(first, chunks int)
}

func newRegion(dir *directory, base, end Value) region {
	r := region{top: base, base: base, end: end, dir: dir}
	r.mapChunks(base, 1)
	return r
}

// fits reports whether the current chunk has room for a node.
func (r *region) fits(units Value) bool { return r.top%chunkUnits+units < chunkUnits }

// advance moves top to the next chunk and makes room for a node there.
// It returns false if the region is exhausted.
func (r *region) advance(units Value) bool {
	start := nextChunk(r.top)
	if start+units >= r.end {
		return false
	}
	r.mapChunks(start, int(units/chunkUnits)+1)
	r.top = start
	return true
}

func nextChunk(v Value) Value { return v | (chunkUnits - 1) + 1 }

// mapChunks backs n chunks from start with contiguous memory.
func (r *region) mapChunks(start Value, n int) {
	first := int((start - r.base) / chunkUnits)
	for len(r.blocks) < first+n {
		r.blocks = append(r.blocks, nil)
	}
	block := r.blocks[first]
	if len(block) < n*chunkUnits {
		if r.grow != nil {
			r.grow(first, n)
		}
		block = make([]uint64, n*chunkUnits)
	}
	for i := range n {
		r.blocks[first+i] = block[i*chunkUnits:]
		r.dir[int(start>>chunkBits%chunkCount)+i] = unsafe.Pointer(&block[i*chunkUnits])
	}
}

// HeapBytes is the memory of a Heap that its Table does not count.
const HeapBytes = int(unsafe.Sizeof(Heap{})+unsafe.Sizeof(directory{})) + chunkUnits*unitBytes

// Bytes returns the memory of the caches of p, which may be nil.
func (p *Permuter) Bytes() uint64 {
	if p == nil {
		return 0
	}
	return uint64(len(p.images)) * uint64(unsafe.Sizeof(cachedImage{}))
}
