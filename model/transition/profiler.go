package transition

import (
	"context"
	"time"
)

// Profiler explains why one search of a TLA+ specification is slow or does not end. It never
// affects the search's result.
type Profiler interface {
	// IsSlow reports whether one formula has made the search slow so far. It may be called during the search.
	IsSlow(Effort) bool

	// Bottlenecks returns at most two sentences, which name what keeps growing and what takes most of the work.
	// No worker may run.
	Bottlenecks(SearchEnd) []string
}

// Effort counts the work that a search has done so far, for a [Profiler].
type Effort struct {
	// Expanded and Generated are the numbers of states that the search has expanded and generated.
	Expanded, Generated uint64
	// Symmetric is true if the search has applied the model's symmetry to each generated state.
	Symmetric bool
}

// SearchEnd describes a search that has ended, so that a [Profiler] can look for its bottlenecks.
type SearchEnd struct {
	Effort
	// Stopped is true if an interrupt, or a limit other than the depth limit, ended the search.
	Stopped bool
	// Rules has the rules that the search used.
	Rules []Rule

	// States is an evenly spaced sample of the visited states, in the original encoding, with the
	// latest state first. It can be empty if the search kept its states in files.
	States [][]uint64
	// Depth is the depth that the search reached.
	Depth int

	// Context cancels the Profiler's analysis. The Profiler also limits its work by counting it.
	Context context.Context
	// PhaseTime limits each of the few phases of the analysis. Zero means no limit.
	PhaseTime time.Duration
	// Memory is the search's memory limit in bytes. Zero means no limit.
	Memory uint64
}
