package transition

// This file lets a model change the encoding of its states during a search.

import (
	"cmp"
	"errors"
)

// ErrRecoding reports a bug in mc. The original System does not confirm a step or a counterexample
// that a search may have found in another encoding, such as the compiled form of a TLA+ model.
var ErrRecoding = errors.New("the compiled model and the evaluator disagree, which is a bug in mc")

// Recoder lets a model change the encoding of its states during one search. A TLA+ model uses it to
// switch from the interpreter to compiled code. Every encoding gives the same successors in the
// same order, and the same verdicts and errors.
type Recoder interface {
	// Recode returns a new encoding, or nil to keep the current one. Returning nil must be cheap.
	// The search calls Recode between levels, while no worker runs. A deep search skips the call
	// between small levels, for up to 1,024 states.
	//
	// After a change, the search converts every state that it holds, and continues with the new
	// System. If the converted states would exceed the memory limit, the search instead checks the
	// last level with the previous System, and ends.
	Recode(progress Progress) *Recoding

	// Restore returns the conversion from the current encoding to that of the original System.
	// The search calls it after each change, and may use the result after the next Recode.
	Restore() *Recoding

	// Notes returns sentences that describe the encoding to users.
	Notes() []string
}

// EncodingNotes returns sentences that tell users how a search or simulation of sys encoded its
// states, and why any part of the model was not compiled. If r is nil, obstacle must say why the
// search used no Recoder, as a clause that can follow "because". The result is nil if r is nil and
// sys has neither NewRecoder nor Uncompiled, as in a Go model.
func (sys *System) EncodingNotes(r Recoder, obstacle string) []string {
	switch {
	case r != nil:
		return r.Notes()
	case sys.NewRecoder == nil && sys.Uncompiled == "":
		return nil
	}
	return []string{"The model was not compiled to flat states, because " + cmp.Or(sys.Uncompiled, obstacle) + "."}
}

// Progress describes a running search to a [Recoder], which decides from it whether a change of
// encoding is worthwhile.
type Progress struct {
	// States is the number of distinct states so far.
	States uint64
	// Frontier is the number of states, at the end of the list, that the search has yet to expand.
	Frontier uint64
	// Workers is the number of goroutines that expand states.
	Workers int

	// MaxStates is the search's limit on states, or 0 if it has none.
	MaxStates uint64
	// Memory is the number of bytes that are still free under the search's limit, or 0 if it has
	// none.
	Memory uint64
	// MaxLevels is the number of levels that the search may still expand, including the frontier,
	// or 0 if it has no such limit.
	MaxLevels int

	// Planned is the number of further steps that a simulation expects to take if it finds nothing.
	// Only a simulation sets it. A simulation stores no states, and counts its steps in their
	// place.
	Planned uint64

	// Fits, if set, reports whether the stored states would fit the memory limit in the encoding of
	// the given System.
	Fits func(*System) bool

	// State copies a stored state to the buffer to, in the current encoding. The rank is the
	// state's index in the order of discovery.
	State func(rank uint64, to Ptr)

	// Halted, if set, reports whether a limit or an interrupt is ending the search.
	Halted func() bool
}

// IsHalted reports whether a limit or an interrupt is ending the search. The Recoder should then
// abandon its samples and trials.
func (p Progress) IsHalted() bool { return p.Halted != nil && p.Halted() }

// Recoding is another encoding of a model's states, together with the functions that convert states
// to it. A [Recoder] returns it.
type Recoding struct {
	// Err is set, in place of the other fields, if the current encoding has proved wrong. The
	// search may have missed states in that encoding, and must end with this error.
	Err error

	// System is the model in the new encoding. It has the same rules and properties as the
	// original, in the same order. The sizes of a state and of its key can differ, so the search
	// must compute the keys again.
	System *System

	// NewConverter returns a function, for the use of one goroutine, that converts a
	// state from the previous encoding into zeroed memory. The function may panic like any
	// function of a model.
	NewConverter func() func(from, to Ptr)

	// NewInverse is like NewConverter, but converts in the opposite direction. A result of
	// Recoder.Restore may have it.
	NewInverse func() func(from, to Ptr)

	// Describe serializes the encoding of all states that exist so far, for [System.NewDecoder]. It
	// is set in a result of Recoder.Restore if the model has that function. No worker may run
	// during the call.
	Describe func() []byte
}
