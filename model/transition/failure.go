package transition

import "mc/internal/base/budget"

// ErrMemory reports that an evaluation needs more memory than its limit allows, such as the limit
// that System.LimitValues has set.
var ErrMemory = budget.ErrMemory

// Failure reports that an interpreted model, such as a TLA+ specification, could not evaluate an
// expression. Unlike an [Error], a Failure wraps the model's own error value.
type Failure struct {
	// Err is the model's error.
	Err error

	// Property names the property that was being evaluated, if any.
	Property string

	// Successor is the successor or initial state that was being checked, if any.
	Successor State

	// Path is the trace to the state in which the evaluation failed. A search sets it, unless the
	// failure occurred in Init or the trace cannot be replayed.
	Path *Path

	// Violated names the properties that the search found violated before the failure.
	Violated []string
}

// Error returns the message of the model's error.
func (f *Failure) Error() string { return f.Err.Error() }

// Unwrap returns the model's error.
func (f *Failure) Unwrap() error { return f.Err }

// Fail aborts a function of the model with an evaluation error. It panics with a [*Failure] that
// wraps err, and [Stepper.Guard] returns that Failure as an error.
func Fail(err error) { panic(&Failure{Err: err}) }

// locate adds the Stepper's activity to f.
func (g *Stepper) locate(f *Failure) {
	if g.function == predicate {
		f.Property = g.property.Name
	}
	if g.successor != nil {
		f.Successor = g.sys.State(g.successor)
	}
}
