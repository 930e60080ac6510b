package transition

import (
	"context"
	"time"
)

// A Profiler explains why one search is slow or endless. It affects no result.
type Profiler interface {
	// IsSlow reports whether one formula has made the search slow so far. It may be called during the search.
	IsSlow(Effort) bool

	// Bottlenecks returns at most two sentences, which name what keeps growing and what takes most of the work.
	// No worker may run.
	Bottlenecks(SearchEnd) []string
}

// Effort counts what a search has done.
type Effort struct {
	Expanded, Generated uint64 // states
	Symmetric           bool   // the search has applied the model's symmetry to each generated state
}

// Ending describes the end of a search to a Profiler.
type SearchEnd struct {
	Effort
	Stopped bool   // by a limit or an interrupt
	Rules   []Rule // as the search has used them

	// States are evenly spaced, with the latest first, and have the original encoding.
	// A search that keeps its states in files has none.
	States [][]uint64
	Depth  int

	// The Profiler limits its own work by counting. These limits apply in addition.
	Context   context.Context
	PhaseTime time.Duration // for each of its few phases; 0 means no limit
	Memory    uint64        // of the search; 0 means no limit
}
