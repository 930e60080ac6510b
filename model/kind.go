package model

// Kind says what type of requirement a [Property] is, and so which of its functions mc calls. The
// constructors of properties set it.
type Kind uint8

// These are the kinds of properties. The liveness kinds, from Eventually to EventuallyNeverHas,
// apply to every fair infinite trace.
const (
	// Always is an invariant: Property.State must return nil in every reachable state.
	Always Kind = iota

	// Step is an action property: Property.Step must return nil for every step from a reachable
	// state.
	Step

	// Reachable is a goal: Property.Goal must be true in some reachable state.
	Reachable

	// Deadlock is freedom from deadlock: every reachable state within the state constraint must
	// have a successor.
	Deadlock

	// Eventually requires Property.To to be true at some time. See [Guarantee].
	Eventually

	// AlwaysEventually requires Property.To to be true infinitely often. See [Recurrence].
	AlwaysEventually

	// EventuallyAlways requires Property.To to stay true from some time on. See [Persistence].
	EventuallyAlways

	// LeadsTo requires Property.To to be true in or after each state that satisfies Property.From.
	// See [Response].
	LeadsTo

	// AlwaysEventuallyHas requires infinitely many steps that satisfy Property.Taken. See
	// [RecurringStep].
	AlwaysEventuallyHas

	// EventuallyNeverHas allows only finitely many steps that satisfy Property.Taken. See
	// [CeasingStep].
	EventuallyNeverHas

	// ReachableStep is a goal about a step: Property.Step must return an error for some step from a
	// reachable state. The error describes the step that was found.
	ReachableStep

	// TemporalFormula is the kind of a liveness property of a TLA+ specification.
	// A model in Go cannot use it.
	TemporalFormula
)

// Subject says what a [Kind] of property is evaluated on. A search uses it to decide when to check
// the property.
type Subject uint8

const (
	OfStates         Subject = iota // one state: an invariant or a goal
	OfSteps                         // one step, with the states before and after it
	OfSuccessors                    // whether a state has any successor: the deadlock check
	OfInfiniteTraces                // an infinite trace, given as a Lasso: a liveness property
)

// kinds is the table of kinds.
var kinds = [...]struct {
	word    string // as lists, results and traces have it
	subject Subject
	goal    bool // it is decided by what is wanted, not by what is wrong
}{
	Always:    {"always", OfStates, false},
	Step:      {"step", OfSteps, false},
	Reachable: {"reachable", OfStates, true},
	Deadlock:  {"always", OfSuccessors, false},

	Eventually:          {"eventually", OfInfiniteTraces, false},
	AlwaysEventually:    {"always-eventually", OfInfiniteTraces, false},
	EventuallyAlways:    {"eventually-always", OfInfiniteTraces, false},
	LeadsTo:             {"leads-to", OfInfiniteTraces, false},
	AlwaysEventuallyHas: {"always-eventually-step", OfInfiniteTraces, false},
	EventuallyNeverHas:  {"eventually-never-step", OfInfiniteTraces, false},

	ReachableStep: {"reachable-step", OfSteps, true},

	TemporalFormula: {"temporal", OfInfiniteTraces, false},
}

// String returns the name of the kind in lists, results and traces, such as "leads-to". The name of
// [Deadlock] is "always", like that of [Always].
func (k Kind) String() string { return kinds[k].word }

// Kinds returns every [Kind], in the order of their declaration.
func Kinds() []Kind {
	all := make([]Kind, len(kinds))
	for i := range all {
		all[i] = Kind(i)
	}
	return all
}

// Subject returns what a property of this kind is evaluated on.
func (k Kind) Subject() Subject { return kinds[k].subject }

// Temporal reports whether k is a kind of liveness property.
func (k Kind) Temporal() bool { return kinds[k].subject == OfInfiniteTraces }

// Asks reports which of the functions From, To and Taken a [Property] of this kind must set. All
// results are false unless k is a liveness kind that a Go model can use.
func (k Kind) Asks() (from, to, taken bool) {
	switch {
	case !k.Temporal() || k == TemporalFormula:
		return false, false, false
	case k == AlwaysEventuallyHas || k == EventuallyNeverHas:
		return false, false, true
	}
	return k == LeadsTo, true, false
}

// IsGoal reports whether k is [Reachable] or [ReachableStep]. For these kinds, finding a trace is a
// success rather than a violation.
func (k Kind) IsGoal() bool { return kinds[k].goal }

// DeadlockName is the name of the built-in property that every reachable state has a successor.
// Every model has this property, and mc checks it if a check names it. A model must not give this
// name to a property of its own.
const DeadlockName = "deadlock"

// noDeadlock is the property that some rule is enabled in every reachable
// state. No model lists it: a run checks it if it is named.
func noDeadlock[S comparable]() *Property[S] {
	return &Property[S]{Name: DeadlockName, Doc: "Some action is enabled in every reachable state.", Kind: Deadlock,
		OnRequest: true}
}
