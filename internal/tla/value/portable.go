package value

// This file identifies and encodes values independently of their handles, so that
// another table with the same names can use them.

import (
	"encoding/binary"
	"errors"
	"slices"
)

// Codec fingerprints, encodes and decodes vectors of canonical values. A vector holds
// two handles in each word, and may contain None. A Codec belongs to one Heap.
//
// A block is a sequence of records. A record is the head of a node, its domain and its
// items, or it is the head of a KindNone and the handles of a vector. In a record,
// nodeBase+i stands for the i-th node of the block.
type Codec struct {
	heap *Heap

	sums  *[1 << sumBits]cachedSum
	input []byte // the unfinished inputs of the hash function, innermost last

	numbers        numbering // of the nodes in the block being written
	refs           []uint32  // the unfinished records of that block, innermost last
	last, lastRefs []Value   // the previous vector of that block, before and after numbering

	nodes, items []Value // scratch space of Decode
}

const sumBits = 16

type cachedSum struct {
	value Value
	sum   [2]uint64
}

// NewCodec returns a Codec that uses the arena of h.
func (h *Heap) NewCodec() *Codec {
	return &Codec{heap: h, sums: new([1 << sumBits]cachedSum), numbers: numbering{slots: make([]numbered, 64)}}
}

func handleAt(vector []uint64, i int) Value { return Value(vector[i/2] >> (i % 2 * 32)) }

// Fingerprint returns a 128-bit tree hash of the content of a vector.
func (c *Codec) Fingerprint(vector []uint64) [2]uint64 {
	c.input = c.input[:0]
	for i := range 2 * len(vector) {
		c.addInput(handleAt(vector, i))
	}
	return murmur3(c.input)
}

// addInput appends an immediate, or a marker and the hash of a node.
func (c *Codec) addInput(v Value) {
	c.input = binary.LittleEndian.AppendUint32(c.input, uint32(min(v, nodeBase)))
	if !v.isNode() {
		return
	}
	entry := &c.sums[uint32(v)*(golden>>32)>>(32-sumBits)]
	if entry.value != v {
		start, kind, items := len(c.input), c.heap.Kind(v), c.heap.Items(v)
		c.input = binary.LittleEndian.AppendUint32(c.input, makeHead(kind, len(items)))
		c.addInput(c.heap.DomainID(v))
		input := c.input
		for _, item := range items {
			if kind < KindTuple || !item.isNode() {
				input = binary.LittleEndian.AppendUint32(input, uint32(item))
				continue
			}
			c.input = input
			c.addInput(item)
			input = c.input
		}
		*entry, c.input = cachedSum{v, murmur3(input[start:])}, input[:start]
	}
	c.input = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(c.input, entry.sum[0]), entry.sum[1])
}

// Append adds a vector, and the nodes of it that the block lacks, to a block. The block
// must be empty or the result of the previous call.
func (c *Codec) Append(block []uint32, vector []uint64) []uint32 {
	if n := 2 * len(vector); len(block) == 0 {
		clear(c.numbers.slots)
		c.numbers.count = 0
		c.last, c.lastRefs = append(c.last[:0], make([]Value, n)...), append(c.lastRefs[:0], make([]Value, n)...)
	}
	for i := range c.last {
		if v := handleAt(vector, i); v != c.last[i] {
			block, c.lastRefs[i] = c.appendNode(block, v)
			c.last[i] = v
		}
	}
	block = append(block, makeHead(KindNone, len(c.last)))
	for _, ref := range c.lastRefs {
		block = append(block, uint32(ref))
	}
	return block
}

// appendNode adds the nodes of v that the block lacks, and returns what stands for v in the block.
func (c *Codec) appendNode(block []uint32, v Value) ([]uint32, Value) {
	if !v.isNode() {
		return block, v
	}
	if known := c.numbers.find(v); known.node == v {
		return block, known.ref
	}
	kind, items, start := c.heap.Kind(v), c.heap.Items(v), len(c.refs)
	block, ref := c.appendNode(block, c.heap.DomainID(v))
	c.refs = append(c.refs, makeHead(kind, len(items)), uint32(ref))
	for _, item := range items {
		if kind >= KindTuple && item.isNode() {
			block, item = c.appendNode(block, item)
		}
		c.refs = append(c.refs, uint32(item))
	}
	block, c.refs = append(block, c.refs[start:]...), c.refs[:start]
	return block, c.numbers.add(v)
}

// numbering is a hash table of the nodes in a block.
type numbering struct {
	slots []numbered // a power of two
	count int
}

type numbered struct{ node, ref Value }

// find returns the slot of a node, or the empty slot where it belongs.
func (n *numbering) find(node Value) *numbered {
	for i := uint64(node) * golden >> 32; ; i++ {
		if slot := &n.slots[i&uint64(len(n.slots)-1)]; slot.node == node || slot.node == None {
			return slot
		}
	}
}

// add gives a new node the next number.
func (n *numbering) add(node Value) Value {
	if old := n.slots; 4*n.count >= len(old) {
		n.slots = make([]numbered, 2*len(old))
		for _, slot := range old {
			*n.find(slot.node) = slot
		}
	}
	ref := nodeBase + Value(n.count)
	*n.find(node), n.count = numbered{node, ref}, n.count+1
	return ref
}

var errBadBlock = errors.New("a block of values is malformed")

// Decode interns the nodes of a block and appends its vectors to the given ones.
// Like any operation, it panics if the table is full.
func (c *Codec) Decode(block []uint32, vectors []uint64) ([]uint64, error) {
	c.nodes = c.nodes[:0]
	for len(block) > 0 {
		kind, n := Kind(block[0]), int(block[0]>>8)
		if kind != KindNone {
			n++ // for the domain
		}
		if n >= len(block) {
			return nil, errBadBlock
		}
		items := slices.Grow(c.items[:0], n)[:n]
		for i, word := range block[1 : 1+n] {
			v := Value(word)
			switch {
			case v.IsSmallInt():
			case kind != KindNone && kind < KindTuple: // The items of an atom are not handles.
			case v.isNode() && int(v-nodeBase) < len(c.nodes):
				v = c.nodes[v-nodeBase]
			case !c.heap.table.validImmediate(v) && (v != None || kind != KindNone && i > 0):
				return nil, errBadBlock
			}
			items[i] = v
		}
		switch c.items, block = items, block[1+n:]; {
		case kind == KindNone && n%2 == 0:
			for i := 0; i < n; i += 2 {
				vectors = append(vectors, uint64(c.items[i])|uint64(c.items[i+1])<<32)
			}
		case kind != KindNone && c.heap.table.wellShaped(kind, c.items[0], c.items[1:]):
			c.nodes = append(c.nodes, c.heap.table.intern(kind, c.items[0], c.items[1:]))
		default:
			return nil, errBadBlock
		}
	}
	return vectors, nil
}
