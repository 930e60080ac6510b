package graph

import (
	"slices"
	"sync"
	"unsafe"

	"mc/model/temporal"
)

// stutterLabel is the label of a step for which every atom is false.
const stutterLabel = 0

// atomSets identifies sets of atoms by one word each. The empty set is 0. If all
// atoms are below 64, a set is its own identifier.
type atomSets struct {
	words int

	mu    sync.Mutex
	ids   map[string]uint64
	table [][]uint64
}

func newAtomSets(atoms []int) *atomSets {
	a := &atomSets{words: slices.Max(append([]int{0}, atoms...))/64 + 1, ids: map[string]uint64{}}
	a.id(a.newSet())
	return a
}

// newSet returns an empty set that has its cache lines to itself.
func (a *atomSets) newSet() []uint64 {
	const padding = 8
	return make([]uint64, a.words+2*padding)[padding:][:a.words]
}

func (a *atomSets) id(set []uint64) uint64 {
	if a.words == 1 {
		return set[0]
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	key := unsafe.Slice((*byte)(unsafe.Pointer(&set[0])), 8*len(set))
	id, known := a.ids[string(key)]
	if !known {
		id = uint64(len(a.table))
		a.ids[string(key)], a.table = id, append(a.table, slices.Clone(set))
	}
	return id
}

func (a *atomSets) has(id uint64, atom int) bool {
	if a.words > 1 {
		id = a.table[id][atom/64]
	}
	return id>>(atom%64)&1 == 1
}

// satisfies reports whether a set satisfies all of the literals.
func (a *atomSets) satisfies(id uint64, literals ...temporal.Literal) bool {
	return !slices.ContainsFunc(literals, func(l temporal.Literal) bool { return a.has(id, l.Atom) == l.Negated })
}
