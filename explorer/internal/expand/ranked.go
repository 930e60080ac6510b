package expand

// This file passes successors to a store.Ranked set.
//
// Invariants:
//   - The set receives each state as the model produced it. Symmetry affects only
//     the key, which is the view of the canonical state.
//   - An expander visits states in rank order, so its first find is its earliest.
//   - The checks of a successor follow TLC's order: the constraints, the key, the
//     invariants if a constraint fails, and the properties of steps.

import (
	"math/bits"
	"slices"

	"mc/explorer/internal/store"
	"mc/internal/core"
	"mc/model"
)

// rankedOutput is the part of an Expander that only a search in sequential order uses.
type rankedOutput struct {
	writer *store.RankedWriter

	// recent is a direct-mapped cache of offered states, each after its hash. Siblings
	// often share successors, and a repeated state needs no key or state constraint.
	recent []uint64
	shift  int
}

func (x *Expander) writeTo(w *store.RankedWriter) {
	const cacheWords = 1 << 15
	x.ranked = &rankedOutput{writer: w}
	if x.steps.Reduces() || x.m.Key != nil || x.m.Within != nil {
		n := bits.Len(uint(cacheWords / (1 + x.m.Words())))
		x.ranked.recent, x.ranked.shift = make([]uint64, (1+x.m.Words())<<n), 64-n
	}
}

// LoadRanked sets the state to be judged and expanded.
func (x *Expander) LoadRanked(state []uint64, rank uint64) {
	copy(x.m.WordsOf(x.in), state)
	x.rank = rank
}

// StartRanked offers the initial states. Its errors are those of Guard.
func (x *Expander) StartRanked() error {
	x.rank = store.Root
	return x.modelError(x.steps.Initial(func(st *core.Step) {
		if x.stop.Load() {
			x.Abandon()
		}
		x.Tally.Generated++
		x.offer(0, st.State)
	}))
}

// Abandon ends the work on the current state. Guard then returns core.ErrAbandoned.
func (x *Expander) Abandon() { x.steps.Abandon() }

func (x *Expander) offerEach(actions []model.Action) {
	for i, a := range actions {
		after := x.steps.At(i)
		x.steps.Select(after)
		x.offer(a.Rule, after)
		if len(x.roster.steps) > 0 {
			x.judgeStep(a, after)
		}
	}
	x.steps.Select(nil)
}

func (x *Expander) offer(rule uint16, s core.Ptr) {
	out, state := x.ranked, x.m.WordsOf(s)
	var entry []uint64
	var hash uint64
	if out.recent != nil {
		hash = store.Hash(state, 0) | 1 // An empty entry matches no state.
		entry = out.recent[int(hash>>out.shift)*(1+len(state)):][:1+len(state)]
	}
	repeated := entry != nil && entry[0] == hash && slices.Equal(entry[1:], state)
	switch {
	case !repeated && !x.steps.Within(s), x.rank != store.Root && !x.steps.Allows(s):
		x.exclude(s)
	case !repeated:
		out.writer.Add(x.steps.Identity(s), state, x.rank, rule)
		if entry != nil {
			entry[0] = hash
			copy(entry[1:], state)
		}
	}
}
