package transition

// InnerActions says which inner actions of a TLA+ specification a finished search has taken. An
// inner action is a named action inside a rule, such as A or B in (A \/ B) /\ h' = h + 1. The lists
// omit an action that is used only by actions that are disabled or never taken.
type InnerActions struct {
	// Possible lists the inner actions that some step takes.
	Possible []string
	// Dead lists the inner actions that no step of the search takes. It can also describe an
	// unnamed disjunct of a rule by its location.
	Dead []string
	// Undecided lists the inner actions for which no step was found, although some states were not
	// examined.
	Undecided []string

	// Exempt lists the rules that need no warning although they have no step, such as PlusCal's
	// Terminating. SwitchedOff lists the rules and inner actions that have no step because the
	// constants disable them.
	Exempt, SwitchedOff []string

	// Stopped is true if the examination ended early, so that more time or memory may decide more
	// actions.
	Stopped bool
}

// FinishedSearch gives [Source.InnerActions] access to the counts and the states of a search that
// has expanded every state within the model's constraints.
type FinishedSearch struct {
	// Rules has the rules that the search used.
	Rules []Rule
	// Fired has the number of steps of each rule.
	Fired []uint64
	// Depth is the number of levels.
	Depth int

	// Resumed is true if the search resumed a saved run, so that another search may have expanded
	// some of the states.
	Resumed bool

	// Compiled is true if the search has used the compiled form of the model.
	Compiled bool

	// States is the number of states, and Workers the number of goroutines that may read them at once.
	States  uint64
	Workers int
	// NewReader returns a reader of the states, for one goroutine. NewReader is nil if the search
	// has kept only fingerprints or its result.
	NewReader func() StateReader

	// Stop reports whether the examination must end because of a limit or an interrupt. Several
	// goroutines may call it at once.
	Stop func() bool
}

// StateReader reads the stored states of a [FinishedSearch] whose numbers lie in the range [from,
// to). It returns their words, one state after the other, in the model's original encoding. The
// result is valid until the next call.
type StateReader func(from, to uint64) ([]uint64, error)
