package budget

import (
	"context"
	"sync/atomic"
)

const (
	// leastStates is what a search may visit after the work has run out. It then finds only short counterexamples.
	leastStates = 20_000
	// stateGrain rounds the limit of a search, because the count of steps varies slightly with the number of workers.
	stateGrain = 50_000
)

// Work limits the steps that several searches compute together. Unlike a limit on time, it does
// not depend on the machine. It is safe for concurrent use, and a nil *Work limits nothing.
type Work struct {
	stepsPerState uint64
	reserve       int64 // the steps for the shortest searches
	left          atomic.Int64
	cuts          atomic.Uint64
}

// NewWork returns a limit on steps, with a reserve of an eighth. stepsPerState estimates the steps of one state.
func NewWork(steps, stepsPerState uint64) *Work {
	w := &Work{stepsPerState: stepsPerState, reserve: int64(steps / 8)}
	w.left.Store(int64(steps))
	return w
}

type workKey struct{}

// WithWork returns a context whose searches draw on w. If w is nil, they have no such limit.
func WithWork(ctx context.Context, w *Work) context.Context {
	return context.WithValue(ctx, workKey{}, w)
}

// WorkOf returns the Work of a context, or nil.
func WorkOf(ctx context.Context) *Work {
	w, _ := ctx.Value(workKey{}).(*Work)
	return w
}

// Limit lowers a search's limit on states to what the remaining work allows. Zero means no limit.
func (w *Work) Limit(states uint64) uint64 {
	if w == nil {
		return states
	}
	affordable := uint64(max(w.left.Load(), 0)) / w.stepsPerState
	affordable = max(affordable-affordable%stateGrain, leastStates)
	if states == 0 {
		return affordable
	}
	return min(states, affordable)
}

// IsSpent reports whether the remaining work allows only the shortest searches.
func (w *Work) IsSpent() bool { return w.Limit(0) == leastStates }

// IsOverdrawn reports whether the searches have also used the reserve.
func (w *Work) IsOverdrawn() bool { return w != nil && w.left.Load() < -w.reserve }

// Charge subtracts the steps of a search.
func (w *Work) Charge(steps uint64) {
	if w != nil {
		w.left.Add(-int64(steps))
	}
}

// AddCut records that a search has stopped at a limit that Limit had lowered.
func (w *Work) AddCut() {
	if w != nil {
		w.cuts.Add(1)
	}
}

// Cuts returns the number of those searches.
func (w *Work) Cuts() uint64 {
	if w == nil {
		return 0
	}
	return w.cuts.Load()
}
