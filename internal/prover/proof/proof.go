// Package proof describes a check of an inductive invariant, and its result.
//
// An inductive invariant is a state predicate that holds in every initial state and that
// every step preserves. Each invariant that it implies then holds in executions of any
// length. Package mc/internal/prover/induction does the check, and transition.Source offers it.
package proof

import (
	"context"
	"io"
)

// Options select the inductive invariant and limit the check.
type Options struct {
	// Context cancels the check. The Result then has the obligations that were decided.
	Context context.Context
	// Invariants lists state predicates in the scope of the root module. Their conjunction
	// is the inductive invariant.
	Invariants []string
	// MaxInt and MaxLength bound each choice from an infinite set: Nat stands for 0..MaxInt,
	// Int for -MaxInt..MaxInt, and Seq(S) for the sequences of at most MaxLength items.
	// The values that a step computes have no bound.
	MaxInt, MaxLength int
	// Workers is the number of obligations that are solved in parallel. It does not affect the Result.
	Workers int
	// WorkLimit, if positive, stops the check after that much Work, and makes it use one worker.
	// The unit is about one assignment of the solver. It suits only the stage OnlyBounded.
	WorkLimit int64
	// PastOverflows makes the check look for another failure of an obligation that has an overflow. It needs one worker.
	PastOverflows bool
	// NoSymmetry checks every instance of an action, even if another instance implies it.
	NoSymmetry bool
	// Progress, if set, receives the number of finished and of all groups of obligations.
	// Its calls never overlap.
	Progress func(done, total int)
	// Refuted, if set, receives each formula that the solver found unsatisfiable, so that
	// another solver can confirm it. The formula writes itself in the DIMACS format.
	// Calls may overlap.
	Refuted func(name string, formula io.WriterTo)

	UnboundedOptions
}

// Outcome is the result of an obligation.
type Outcome uint8

// The outcomes.
const (
	Undecided Outcome = iota // the check stopped first
	Holds
	Fails
)

// Position is a place in a module.
type Position struct {
	File         string
	Line, Column int
}

// Formula names a lemma, an action or an invariant.
type Formula struct {
	Name string
	Position
}

// Action is a named part of the next-state relation, with its obligations.
type Action struct {
	Formula
	Preserves []Outcome // for each lemma
	// Disabled is set if no state that satisfies the inductive invariant has a step of the action.
	Disabled bool
}

// Invariant is an invariant of the configuration.
type Invariant struct {
	Formula
	Implied Outcome
}

// Excess is a way to leave the bounds. The state before the step may be unreachable.
type Excess struct {
	Action   string // empty for the initial predicate
	Variable string // or the identifier that \E binds
	Choice   bool   // the value is chosen from an infinite set, and not computed
}

// Result is the result of a check. State is the type of the model's states.
type Result[State any] struct {
	Lemmas     []Formula // the conjuncts of the inductive invariant
	Initially  []Outcome // for each lemma
	Actions    []Action
	Invariants []Invariant

	// Failures has a confirmed example for each obligation that fails, and for each formula
	// with a possible evaluation error. The order is that of the fields above.
	Failures []Failure[State]

	// UsesMaxInt and UsesMaxLength tell whether the bounded proof depends on that bound.
	UsesMaxInt, UsesMaxLength bool
	// Excesses has an entry for the initial predicate and for each action that may leave the
	// bounds. They are examined only if the obligations hold within the bounds.
	Excesses []Excess
	// StaysInBounds is set if the obligations were checked within bounds that no execution
	// leaves. The invariants then hold in every execution, so the result depends on no bound.
	StaysInBounds bool
	// Vacuous is set if the model has no initial state within the bounds, or if it has Excesses
	// and no step within the bounds. The obligations then say nothing about any step.
	Vacuous bool
	// Stopped is the reason why some obligation is undecided, or nil. It is the cause of
	// the cancelled Context, or an error that names an unsupported construct and its place.
	Stopped error

	// General is the attempt without bounds for the constants in Options.Any, and Unbounded is the
	// one for their configured values. Each is nil unless it took place. If one of them is
	// proved, the fields above describe that proof, and otherwise the bounded one.
	General, Unbounded *Unbounded

	// Symmetric lists the sets of model values that were shown to be interchangeable and
	// were used to skip instances of actions.
	Symmetric [][]string
	// Instances is the number of instances of actions that were checked, Queries the number
	// of calls of the solver, and Gates the size of the Boolean circuit.
	Instances, Queries, Gates int
	// Evaluated is the number of states that the circuit left to the ordinary evaluator.
	Evaluated int
	// Work is counted only if Options.WorkLimit is set.
	Work int64
}

// Proved reports whether every obligation holds and is not vacuous.
func (r *Result[State]) Proved() bool { return len(r.Failures) == 0 && r.Stopped == nil && !r.Vacuous }

// Obligation is a kind of proof obligation.
type Obligation uint8

// The kinds of obligations.
const (
	Initiation  Obligation = iota // every initial state satisfies each lemma and each invariant
	Consecution                   // every step from a state of the inductive invariant preserves each lemma, and each invariant if it leaves the bounds
	Implication                   // the inductive invariant implies each invariant
	Definedness                   // the inductive invariant has a value in each state that its type conditions allow
)

// Failure is an example that the ordinary evaluator has confirmed. Except for Initiation,
// the state may be unreachable.
type Failure[State any] struct {
	Obligation Obligation
	Action     string // for Consecution
	// Formula is the lemma or invariant that is false or has no value. It is empty if Init or the action has the error.
	Formula string
	// States has the state, followed by its successor for Consecution. It lacks a state that an
	// error prevented Init or the action from producing.
	States []State
	// Err is the evaluation error, or nil if Formula is false.
	Err error
	// Overflow is set if Err only says that an integer does not fit in 32 bits.
	Overflow bool
	// Reason and Location explain a false Formula, and give the place of its false conjunct. They may be empty.
	Reason, Location string
}
