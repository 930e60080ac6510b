// Package distinct counts the distinct values of each variable of a model in constant memory.
//
// A sketch keeps the smallest hashes that it has seen (Bar-Yossef et al., 2002). Its result
// does not depend on the order of the values, or on how often they repeat.
package distinct

import (
	"encoding/binary"
	"math"
	"slices"
)

// size is the number of hashes in a full sketch. An estimate has a standard error of 9%.
const size = 128

// Sketches holds the sorted hashes of each variable. The zero value is empty.
type Sketches [][]uint32

// A Cache remembers some values that have been added to one Sketches. The zero value is empty.
type Cache [1 << 10]struct{ variable, hash uint32 }

// Add notes a state, given a hash of eight bytes for each variable. The cache may be nil.
func (s *Sketches) Add(digest []byte, c *Cache) {
	s.grow(len(digest) / 8)
	for i, sketch := range *s {
		hash := binary.LittleEndian.Uint64(digest[8*i:])
		hash = (hash ^ hash>>32) * 0xd6e8feb86659fd93 // The hashes of consecutive integers are not random enough.
		hash = (hash ^ hash>>32) * 0xd6e8feb86659fd93
		h := uint32(hash >> 32)
		if len(sketch) == size && h >= sketch[size-1] {
			continue
		}
		if c != nil {
			entry := &c[(h+uint32(i))%uint32(len(c))]
			if entry.variable == uint32(i+1) && entry.hash == h {
				continue
			}
			entry.variable, entry.hash = uint32(i+1), h
		}
		s.insert(i, h)
	}
}

func (s *Sketches) grow(variables int) {
	for len(*s) < variables {
		*s = append(*s, nil)
	}
}

func (s Sketches) insert(variable int, hash uint32) {
	sketch := s[variable]
	if at, found := slices.BinarySearch(sketch, hash); !found && at < size {
		s[variable] = slices.Insert(sketch[:min(len(sketch), size-1)], at, hash)
	}
}

// Union returns the sketches of the states of both arguments, which it does not change.
func Union(a, b Sketches) (union Sketches) {
	for _, s := range []Sketches{a, b} {
		union.grow(len(s))
		for i, sketch := range s {
			for _, hash := range sketch {
				union.insert(i, hash)
			}
		}
	}
	return union
}

// Count returns the number of distinct values of a variable, and whether that is an estimate.
func (s Sketches) Count(variable int) (n uint64, estimated bool) {
	sketch := s[variable]
	if len(sketch) < size {
		return uint64(len(sketch)), false
	}
	return max(size, (size-1)*math.MaxUint32/max(1, uint64(sketch[size-1]))), true
}
