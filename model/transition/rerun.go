package transition

// Rerun is the result of applying the actions of a saved trace to a model, which may differ from
// the model that recorded the trace. mc uses it to generate tests from traces.
type Rerun struct {
	// Start is the initial state that the model used.
	Start State
	// Steps has the outcome of each action.
	Steps []RerunStep

	// Differences is the number of values in which Start differs from the trace's initial state.
	Differences int
	// Decided is true if the rerun violates the trace's property or reaches its goal, as the trace
	// does.
	Decided bool
}

// RerunStep is the outcome of one action in a [Rerun].
type RerunStep struct {
	// Transition is the step that the model took. If the action is disabled, the Transition has no
	// action, and its After repeats the previous state.
	Transition

	// Number is the number of the corresponding step in the trace.
	Number int
	// Inserted is true if the trace lacks this step, but the model needs it before the trace's step
	// Number.
	Inserted bool
	// Differences is the number of values in which After differs from the trace's state.
	Differences int

	// Disabled is true if the model cannot take the action.
	Disabled bool
	// Reason explains why a TLA+ action is disabled.
	Reason string
	// Bounded is true if a Go model reports that one of its bounds disables the action.
	Bounded bool

	// Recorded is the trace's state after the step, if that state fits a Go model.
	Recorded *State
}

// Reload holds the changes with which [Source.Reload] loads a TLA+ specification again.
type Reload struct {
	// Set overrides further constants, by name.
	Set map[string]string
	// Check, if not nil, replaces the list of properties to check, and removes the earlier
	// predicates.
	Check []string
	// Predicates adds properties that the user has written as expressions.
	Predicates []Predicate
}

// Predicate is a property that a user adds to a TLA+ specification as an expression, without
// editing the module. It has the same fields as tla.Predicate. By default, the property is violated
// by any state or step for which the expression is true.
type Predicate struct {
	// Name is the name of the property in results.
	Name string
	// Goal makes the predicate a goal, which is reached where the expression is true.
	Goal bool
	// Text is the TLA+ expression.
	Text string
	// EventuallyAlways makes the predicate a liveness property: the expression must eventually
	// become true and stay true.
	EventuallyAlways bool
}
