package explorer

// This file writes the successors that a task generates. Most successors repeat an earlier one,
// so a worker first looks for them in a cache, one batch at a time.
//
// Invariant: a worker calls writeOffers before it uses the position of its writer, and before it
// returns. No offer therefore outlives a slice, an encoding or a copy of the model.

import (
	"math/bits"

	"mc/explorer/internal/store"
	"mc/model/transition"
)

// offers holds successors in the current encoding, in the order of their generation.
type offers struct {
	n            int
	steps        [store.BatchSize]offeredStep
	hashes       [store.BatchSize][2]uint64 // of the keys; in the original encoding, their fingerprints
	keys, states []uint64                   // states is empty if each state is its own key
}

// offeredStep is the step that produced a successor.
type offeredStep struct {
	from, parentKey uint64
	rule            uint16
}

// offer is expand.Output.Offer.
func (w *visitor) offer(key, state []uint64, rule uint16) {
	o := &w.offers
	if o.keys = appendWords(o.keys, key); w.x.Keyed() {
		o.states = appendWords(o.states, state)
	}
	step := &o.steps[o.n]
	step.from, step.parentKey, step.rule = w.at.rank, w.link.Key, rule
	if o.n++; o.n == len(o.steps) {
		w.writeOffers()
	}
}

// appendWords is faster than append for a few words.
func appendWords(to, words []uint64) []uint64 {
	//lint:ignore S1011 The loop avoids a call.
	for _, word := range words {
		to = append(to, word)
	}
	return to
}

// writeOffers writes the waiting successors, except those whose keys the worker remembers.
func (w *visitor) writeOffers() {
	o := &w.offers
	if o.n > 0 && w.err == nil {
		err := w.keys.Guard(w.writeFresh)
		if err != nil && w.task.aborted.Load() {
			err = errAborted
		}
		w.err = err
	}
	o.n, o.keys, o.states = 0, o.keys[:0], o.states[:0]
}

func (w *visitor) writeFresh() {
	o := &w.offers
	hashes, states := o.hashes[:o.n], o.keys
	if w.x.Keyed() {
		states = o.states
	}
	if w.recoded != nil {
		store.HashPairs(hashes, o.keys, w.task.encoding.seed)
	} else {
		for i, words := 0, len(o.keys)/o.n; i < o.n; i++ {
			hashes[i] = w.codec.Fingerprint(o.keys[i*words:][:words])
		}
	}
	words := len(states) / o.n
	for fresh := w.written.Add(hashes); fresh != 0; fresh &= fresh - 1 {
		i := bits.TrailingZeros64(fresh)
		state, fingerprint, step := states[i*words:][:words], hashes[i], &o.steps[i]
		if w.recoded != nil {
			state = w.decoded(state)
			fingerprint = w.codec.Fingerprint(w.keys.Identity(transition.PtrOf(&state[0])))
		}
		credited := int(step.rule)
		if w.task.level == 0 {
			credited = -1
		}
		w.out.Add(w.codec, state, fingerprint, step.from, step.parentKey, credited)
	}
}
