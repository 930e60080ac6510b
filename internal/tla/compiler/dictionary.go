package compiler

import (
	"sync"
	"sync/atomic"

	"mc/internal/tla/value"
)

// A dictionary numbers the values of some fields. It only grows, so a value that does
// not fit never fits later. It is safe for concurrent use.
type dictionary struct {
	values []atomic.Uint32 // by code
	index  []atomic.Uint64 // a hash table of values, each above its code

	mu      sync.Mutex
	size    int
	refused bool
	faults  Faults

	optional bool // code 0 stands for an absent item of a sequence
}

func newDictionary(bits int, faults Faults) *dictionary {
	return &dictionary{values: make([]atomic.Uint32, 1<<bits), index: make([]atomic.Uint64, 2<<bits), faults: faults}
}

// reserveAbsent gives code 0 of an empty dictionary to value.None.
func (d *dictionary) reserveAbsent() { d.optional, d.size = true, 1 }

// find returns the entry of the index in which v is or belongs.
func (d *dictionary) find(v value.Value) (_ *atomic.Uint64, content uint64) {
	for i := uint64(v) * golden >> 32; ; i++ {
		entry := &d.index[i&uint64(len(d.index)-1)]
		if content = entry.Load(); content == 0 || value.Value(content>>32) == v {
			return entry, content
		}
	}
}

// code returns the code of a canonical value, unless the dictionary is full.
func (d *dictionary) code(v value.Value) (_ uint64, fits bool) {
	if _, content := d.find(v); content != 0 {
		return uint64(uint32(content)), true
	}
	if d.faults.refuses(v) {
		return 0, false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	entry, content := d.find(v)
	if content == 0 {
		if d.size == len(d.values) {
			d.refused = true
			return 0, false
		}
		content = uint64(v)<<32 | uint64(d.size)
		d.values[d.size].Store(uint32(v))
		entry.Store(content)
		d.size++
	}
	return uint64(uint32(content)), true
}

// demand returns the number of values that a successor of d should expect.
func (d *dictionary) demand() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.refused {
		return 2 * d.size
	}
	return d.size
}
