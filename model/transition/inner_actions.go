package transition

import "iter"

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

	// States yields every state at least once, in the original encoding, unless it ends with an error.
	// It starts with a sample from all depths. It is nil if the search has kept only fingerprints.
	States iter.Seq2[Ptr, error]

	// Stop reports whether a limit or an interrupt ends the examination.
	Stop func() bool
}
