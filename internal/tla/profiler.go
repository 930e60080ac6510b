package tla

// This file explains a search that was slow or did not end. The ledger of the search tells which part of the
// model is costly. A probe then finds the expression (hotspot.go) and the values that grow (growth.go).

import (
	"slices"

	"mc/model/transition"
)

const (
	// slowState is the work per state from which a search is slow.
	slowState = 8000
	// A search is also slow from the work dominatedState, if one formula has dominantShare of it.
	dominatedState, dominantShare = 1000, 0.8
	// longSearch is the work below which no search is slow. A shorter one has often not compiled its model yet.
	longSearch = 1 << 25
	// The ledger lacks the work of storing a successor, and that of applying one permutation to it.
	storingWork, permutingWork = 16, 4
)

// profiler implements transition.Profiler.
type profiler struct {
	spec   *Spec
	ledger ledger
	before []int64 // the ledger at the start of the search
}

func (w *worker) newProfiler() transition.Profiler {
	return &profiler{w.spec, w.ledger, w.ledger.since(nil)}
}

// A burden is an account that has taken most of the work of a slow search.
type burden struct {
	account  int
	share    float64 // of all work
	perState int64   // for initAccount, all of its work

	// The next-state relation has most of the work of many sound models. Unless the
	// search is very slow, it is a burden only if it enumerates a large set.
	needsLargeSet bool
}

// findBurden returns nil if the search was fast, or if no account has most of its work.
func (p *profiler) findBurden(e transition.Effort) *burden {
	work, states := p.ledger.since(p.before), int64(max(1, e.Expanded))
	var counted int64
	for _, w := range work {
		counted += w
	}
	perSuccessor := int64(storingWork)
	if e.Symmetric && p.spec.symmetry != nil {
		perSuccessor += permutingWork * int64(p.spec.symmetry.Len())
	}
	largest := slices.Index(work, slices.Max(work))
	share := float64(work[largest]) / (float64(counted) + float64(perSuccessor)*float64(e.Generated))
	isSlow := counted/states >= slowState && share > 0.5
	isDominated := counted/states >= dominatedState && share >= dominantShare
	if counted < longSearch || largest == otherAccount || !isSlow && !isDominated {
		return nil
	}
	if largest == initAccount {
		states = 1
	}
	return &burden{largest, share, work[largest] / states, !isSlow && largest == nextAccount}
}

// IsSlow implements transition.Profiler.
func (p *profiler) IsSlow(e transition.Effort) bool {
	b := p.findBurden(e)
	return b != nil && !b.needsLargeSet
}

// Bottlenecks implements transition.Profiler.
func (p *profiler) Bottlenecks(e transition.SearchEnd) (sentences []string) {
	b := p.findBurden(e.Effort)
	if b == nil && !e.Stopped {
		return nil
	}
	probe := newProbe(p.spec, e)
	if probe != nil && e.Stopped {
		sentences = append(sentences, probe.describeGrowth())
	}
	if b != nil {
		sentences = append(sentences, describeBurden(p.spec.accounts[b.account].name, b, probe.hotspot(b)))
	}
	return slices.DeleteFunc(sentences, func(text string) bool { return text == "" })
}
