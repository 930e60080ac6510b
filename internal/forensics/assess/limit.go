package assess

import "time"

// Reasons why a search was not run.
const (
	timeOver    = "the time limit was reached"
	statesSpent = "the total state limit was reached"
	searchFull  = "a search reached its state limit"
	memoryFull  = "a search reached the memory limit"
)

// fullSearches is the default total limit, in searches of the maximum size.
const fullSearches = 6

// workLimit bounds all searches of an assessment together. It counts time if the
// caller set a timeout. Otherwise it counts states, so that the answer is the same
// on every machine.
type workLimit struct {
	began   time.Time
	timeout time.Duration
	states  float64 // total limit if there is no timeout
	used    uint64  // states explored so far
}

func newWorkLimit(o Options) workLimit {
	return workLimit{began: time.Now(), timeout: o.Timeout, states: fullSearches * float64(max(o.States, usualStates))}
}

// next returns the limits for a search of at most the given number of states, or
// the reason why the search cannot run.
func (w *workLimit) next(most uint64) (states uint64, timeout time.Duration, spent string) {
	if w.timeout != 0 {
		if timeout = w.timeout - time.Since(w.began); timeout <= 0 {
			return 0, 0, timeOver
		}
		return most, timeout, ""
	}
	switch left := w.states - float64(w.used); {
	case left < 1:
		return 0, 0, statesSpent
	case left < float64(most):
		return uint64(left), 0, ""
	}
	return most, 0, ""
}
