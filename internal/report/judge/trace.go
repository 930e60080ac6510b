package judge

import "slices"

// Candidate is a trace that a report could show.
type Candidate[T any] struct {
	Trace    *T   // nil if the property has no trace
	Unmet    bool // the property does not pass
	Open     bool // it does not pass only because the result is inconclusive
	Goal     bool // the trace reaches a goal
	Earliest bool // the search found this violation first, so TLC would report it
}

// Preference says which trace to show if no trace belongs to a failure.
type Preference int

const (
	InOrder         Preference = iota // the first trace, as in the report of a search
	ViolationsFirst                   // a counterexample before the trace of a goal, as in a simulation
	OnlyFailures                      // no trace, as in the files that a suite saves
)

// Trace returns the trace to show, or nil. The trace of a failure always comes first.
func Trace[T any](candidates []Candidate[T], otherwise Preference) *T {
	for _, wanted := range []func(Candidate[T]) bool{
		func(c Candidate[T]) bool { return c.Unmet && !c.Open && c.Earliest },
		func(c Candidate[T]) bool { return c.Unmet && !c.Open },
		func(c Candidate[T]) bool { return c.Unmet },
		func(c Candidate[T]) bool { return otherwise == ViolationsFirst && !c.Goal },
		func(Candidate[T]) bool { return otherwise != OnlyFailures },
	} {
		if i := slices.IndexFunc(candidates, func(c Candidate[T]) bool { return c.Trace != nil && wanted(c) }); i >= 0 {
			return candidates[i].Trace
		}
	}
	return nil
}
