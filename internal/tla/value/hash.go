package value

import "math/bits"

// golden is 2^64 divided by the golden ratio, a common multiplier for hashing.
const golden = 0x9e3779b97f4a7c15

// mix adds a word to a hash.
func mix(hash, word uint64) uint64 {
	high, low := bits.Mul64(hash^word, golden)
	return high ^ low
}

// lookupHash hashes the words of a node without reading its children.
func lookupHash(kind Kind, domain Value, items []Value) uint64 {
	hash := mix(golden, uint64(makeHead(kind, len(items)))<<32|uint64(domain))
	for ; len(items) >= 2; items = items[2:] {
		hash = mix(hash, uint64(items[0])|uint64(items[1])<<32)
	}
	if len(items) == 1 {
		hash = mix(hash, uint64(items[0]))
	}
	return mix(hash, 0)
}

// contentHash hashes a node independently of the addresses of its children.
func (t *Table) contentHash(kind Kind, domain Value, items []Value) uint64 {
	if kind < KindTuple {
		return lookupHash(kind, None, items)
	}
	hash := mix(uint64(makeHead(kind, len(items)))<<32, t.hash(domain))
	for _, item := range items {
		hash = mix(hash+golden, t.hash(item))
	}
	return hash
}

func (t *Table) hash(v Value) uint64 {
	if v.isNode() {
		return t.dir.node(v).memo
	}
	return mix(mix(golden, uint64(v)), 0)
}

// Hash interns v and returns a hash of its content. Equal values have the same
// hash in all tables that were created with the same names.
func (h *Heap) Hash(v Value) uint64 { return h.table.hash(h.Intern(v)) }
