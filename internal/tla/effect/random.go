package effect

import (
	"math/rand/v2"

	"mc/internal/tla/value"
)

// Stream is the source of the random choices of one evaluation. As in TLC, the choices
// depend only on the seed and the state, so a search can repeat them for a trace.
type Stream struct {
	Salt uint64        // distinguishes the formulas that are evaluated in one state
	From []value.Value // the state, which may be empty

	started bool
	pcg     rand.PCG
}

func (c *Call) random() *rand.Rand {
	s := c.Stream
	if !s.started {
		const multiplier = 0x9e3779b97f4a7c15
		hash := (s.Salt*multiplier ^ c.Status.Nonce) * multiplier
		for _, v := range s.From {
			hash = (hash ^ hash>>32 ^ c.Heap.Hash(v)) * multiplier
		}
		s.started = true
		s.pcg.Seed(c.Seed, hash)
	}
	return rand.New(&s.pcg)
}

func (c *Call) natural(i int) int {
	n := c.Heap.AsInt(c.Args[i])
	if n < 0 {
		c.Heap.Mismatch("a natural number", c.Args[i])
	}
	return n
}

func randomElement(c *Call) val { return c.Heap.Pick(c.Args[0], c.random().IntN) }

// randomSubset returns a subset of the given size, or the whole set if that is smaller.
func randomSubset(c *Call) val {
	h, size, set, random := c.Heap, c.natural(0), c.Args[1], c.random()
	isSymbolic := h.Kind(set) == value.KindSymbolic && h.Enumerable(set)
	if bound := h.Size(set); isSymbolic && bound > 1024 && bound > 4*int64(size) {
		// The bound of a union or difference may be far too high, so the number of draws has a limit.
		chosen, base := map[val]bool{}, h.Begin()
		for draws := 0; len(chosen) < size && draws < 4*size+64; draws++ {
			h.Borrow(32) // for an entry of chosen
			if x := h.Intern(h.Pick(set, random.IntN)); !chosen[x] {
				chosen[x] = true
				h.Push(x)
			}
		}
		if subset := h.EndSet(base); len(chosen) == size {
			return subset
		}
	}
	elements := h.Elements(set)
	_, order := h.NewTuple(len(elements))
	copy(order, elements)
	size = min(size, len(order))
	for i := range size {
		j := i + random.IntN(len(order)-i)
		order[i], order[j] = order[j], order[i]
	}
	return h.Set(order[:size]...)
}

// randomSetOfSubsets draws subsets with a given average size. Equal ones count once.
func randomSetOfSubsets(c *Call) val {
	h, count, size, elements := c.Heap, c.natural(0), c.natural(1), c.Heap.Elements(c.Args[2])
	if len(elements) < 31 && count > 1<<len(elements) {
		value.Fail("RandomSetOfSubsets cannot choose %d subsets of a set with %d elements", count, len(elements))
	}
	if size > len(elements) {
		value.Fail("RandomSetOfSubsets cannot choose subsets of size %d from a set with %d elements", size, len(elements))
	}
	random, subsets := c.random(), h.Begin()
	for range count {
		h.Pace(1 + len(elements))
		base := h.Begin()
		for _, x := range elements {
			if random.IntN(len(elements)) < size {
				h.Push(x)
			}
		}
		h.Push(h.EndSortedSet(base))
	}
	return h.EndSet(subsets)
}

// testRandomSetOfSubsets returns the sizes of five results of RandomSetOfSubsets.
func testRandomSetOfSubsets(c *Call) val {
	var sizes [5]val
	for i := range sizes {
		sizes[i] = c.Heap.Int(c.Heap.Cardinality(randomSetOfSubsets(c)))
	}
	return c.Heap.Tuple(sizes[:]...)
}
