package transition

// InnerActions is a finding about the named actions inside the rules of a TLA+ specification, such as
// A and B in (A \/ B) /\ h' = h + 1. It omits an action that only dead or disabled actions use.
type InnerActions struct {
	Possible  []string
	Dead      []string // no step of the search passes through them
	Undecided []string // no step was found, but some states were not examined

	// Exempt lists the rules that are no fault although they have no step, such as PlusCal's Terminating.
	// SwitchedOff lists the dead rules and inner actions that the constants rule out.
	Exempt, SwitchedOff []string

	Stopped bool // the examination ended early, so more time or memory may decide more actions
}

// FinishedSearch describes a search that has expanded every state within the model's constraints.
type FinishedSearch struct {
	Rules []Rule
	Fired []uint64 // by rule
	Depth int

	// Resumed is set if another process has expanded some of the states.
	Resumed bool

	// Compiled is set if the search has used a compiled model.
	Compiled bool

	// States is the number of states, and Workers the number of goroutines that may read them at once.
	States  uint64
	Workers int
	// NewReader returns a reader for one goroutine. It is nil if the search has kept only fingerprints.
	NewReader func() StateReader

	// Stop reports whether a limit or an interrupt ends the examination. Calls may be concurrent.
	Stop func() bool
}

// A StateReader returns the adjacent states with the numbers from from up to to, in the original
// encoding. They are valid until the next call.
type StateReader func(from, to uint64) ([]uint64, error)
