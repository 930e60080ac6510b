package transition

// Rerun is what a model does with the actions of a trace that another model may have recorded.
type Rerun struct {
	Start State
	Steps []RerunStep

	// Differences counts the values in which Start differs from the trace's initial state.
	Differences int
	// Decided reports that the run violates the trace's property or reaches its goal, as the trace does.
	Decided bool
}

// RerunStep is a step of a Rerun.
type RerunStep struct {
	Transition // a disabled step has no action, and its After repeats the state

	Number      int  // of the step in the trace
	Inserted    bool // the trace lacks this step, but its step Number needs it first
	Differences int  // counts the values in which After differs from the trace's state

	Disabled bool
	Reason   string // why a TLA+ action is disabled
	Bounded  bool   // a Go model reports that one of its bounds disables the step

	Recorded *State // the trace's state after the step, if it fits a Go model
}

// Reload describes another load of a TLA+ specification.
type Reload struct {
	Set        map[string]string // further overrides of constants
	Check      []string          // if not nil, replaces the properties to check
	Predicates []Predicate
}

// Predicate is tla.Predicate.
type Predicate struct {
	Name             string
	Goal             bool
	Text             string
	EventuallyAlways bool
}
