package transition

import "mc/internal/base/budget"

// ErrMemory reports that an evaluation needs more memory than System.LimitValues allows.
var ErrMemory = budget.ErrMemory

// Failure reports that an interpreted model could not evaluate an expression.
// Unlike an [Error], it keeps the model's own error value.
type Failure struct {
	Err error

	// Property names the property that was being evaluated, if any.
	Property string

	// Successor is the successor or initial state that was being checked, if any.
	Successor State

	// Path leads to the state in which evaluation failed. A search sets it, unless
	// the failure is in Init.
	Path *Path

	// Violated names the properties that the search found violated before the failure.
	Violated []string
}

func (f *Failure) Error() string { return f.Err.Error() }

func (f *Failure) Unwrap() error { return f.Err }

// Fail ends a function of the model by panicking with a [Failure], which
// [Stepper.Guard] returns as an error.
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
