package store

// This file encodes each state of a Ranked set as one word.
//
// A table numbers the words of a state, then pairs of those numbers, and so on up a binary tree.
// The last pair of 32-bit numbers is the state's code. Few different words occur, because the
// parts of states repeat. One table serves all positions of the tree.

import (
	"fmt"
	"unsafe"
)

// maxParts is the number of words that a 32-bit number tells apart.
const maxParts = 1 << 32

// partTable numbers the parts of states.
type partTable struct {
	*Exact
	stateWords int
}

// NewInternedRanked returns an empty set that stores the common parts of its states once. The number of
// words in a state must be a power of two. The set requires LeastRule, and cannot be saved.
func NewInternedRanked(o RankedOptions) (*Ranked, error) {
	words := o.Words
	o.Words = 1
	r, err := NewRanked(o)
	if err != nil || words == 1 { // A state of one word has no parts to share.
		return r, err
	}
	table, err := newExact(1, 0, o.Seed)
	if err != nil {
		r.Free()
		return nil, err
	}
	table.limitMemory(r.buffer.spend)
	r.interned = &partTable{table, words}
	return r, nil
}

func (t *partTable) bytes() uint64 {
	if t == nil {
		return 0
	}
	return t.Bytes()
}

// decode replaces the first n words of buf, which are codes, by their states.
func (t *partTable) decode(buf []uint64, n int) []uint64 {
	buf = buf[:n*t.stateWords]
	for ; n < len(buf); n *= 2 {
		for i := n - 1; i >= 0; i-- { // In this order, each pair is read before it is overwritten.
			pair := buf[i]
			buf[2*i], buf[2*i+1] = *(*uint64)(t.arena.at(pair % maxParts)), *(*uint64)(t.arena.at(pair / maxParts))
		}
	}
	return buf
}

// partWriter encodes states on behalf of one goroutine.
type partWriter struct {
	exactWriter
	tree []uint64 // one level of the trees of a batch
}

// encode writes the codes of adjacent states to codes.
func (w *partWriter) encode(codes, states []uint64) error {
	w.tree = append(w.tree[:0], states...)
	states = w.tree
	w.e.resize.RLock()
	defer w.e.resize.RUnlock()
	for ; len(states) > len(codes); states = states[:len(states)/2] {
		for from := 0; from < len(states) && w.err == nil; from += BatchSize {
			w.number(states[from:min(from+BatchSize, len(states))])
		}
		for i := range len(states) / 2 {
			states[i] = states[2*i] | states[2*i+1]<<32
		}
	}
	copy(codes, states)
	return w.err
}

// number replaces up to BatchSize words by their numbers.
func (w *partWriter) number(words []uint64) {
	if w.makeRoom(); w.err != nil {
		return
	}
	var hashes [BatchSize]uint64
	for i := range words {
		hashes[i] = Hash(words[i:i+1], w.e.seed)
		prefetch(unsafe.Pointer(w.e.line(w.e.home(hashes[i]))))
	}
	for i := range words {
		if words[i] = w.insert(words[i:i+1], hashes[i]); words[i] >= maxParts && w.err == nil {
			w.err = fmt.Errorf("store: more than %d distinct state components; use the exact store", uint64(maxParts))
		}
	}
}
