package transition

// This file lets a model change the encoding of its states during a search.

import (
	"cmp"
	"errors"
)

// ErrRecoding reports that the original System does not confirm a counterexample or a step, which a
// search may have found in another encoding.
var ErrRecoding = errors.New("the compiled model and the evaluator disagree, which is a bug in mc")

// A Recoder chooses how the states of one search are encoded. Every encoding gives the
// same successors in the same order, and the same verdicts and errors.
type Recoder interface {
	// Recode is called between levels, while no worker runs. A deep search skips calls
	// within a run of small levels, for up to 1,024 states. Recode is cheap if it returns
	// nil, which keeps the encoding. Otherwise the search converts every state that it
	// holds, and continues with the new System. If the converted states would exceed the
	// memory limit, the search instead checks the last level with the previous System and ends.
	Recode(progress Progress) *Recoding

	// Restore returns the conversion from the current encoding to that of the original System.
	// The search calls it after each change, and may use the result after the next Recode.
	Restore() *Recoding

	// Notes describes the encoding for users, one sentence at a time.
	Notes() []string
}

// EncodingNotes tells users how a search or simulation of sys encoded its states, and why any part
// was not compiled. If r is nil, the obstacle says why the search asked for no Recoder, and follows
// "because". The result is nil for a model that is never compiled.
func (sys *System) EncodingNotes(r Recoder, obstacle string) []string {
	switch {
	case r != nil:
		return r.Notes()
	case sys.NewRecoder == nil && sys.Uncompiled == "":
		return nil
	}
	return []string{"The model was not compiled to flat states, because " + cmp.Or(sys.Uncompiled, obstacle) + "."}
}

// Progress describes a search to a Recoder.
type Progress struct {
	States   uint64 // distinct so far
	Frontier uint64 // how many of the last states are still to be expanded
	Workers  int

	// These are the limits of a search, or 0 if it has none.
	MaxStates uint64
	Memory    uint64 // the bytes that are still free
	MaxLevels int    // that it may still expand, including the frontier

	// Planned is set by a simulation, which stores no states and counts its steps in place of them.
	// It is the number of further steps that the simulation expects to take, if it finds nothing.
	Planned uint64

	// Fits, if set, reports whether the stored states would fit the memory limit as states of a System.
	Fits func(*System) bool

	// State copies the state with the given rank, in the current encoding.
	State func(rank uint64, to Ptr)

	// Halted, if set, reports whether a limit or an interrupt is ending the search.
	Halted func() bool
}

// IsHalted reports whether the Recoder should abandon its samples and trials.
func (p Progress) IsHalted() bool { return p.Halted != nil && p.Halted() }

// A Recoding is another encoding of the states of a model.
type Recoding struct {
	// Err replaces the other fields if the current encoding has proved wrong. The search may
	// have missed states in it, and must end with this error.
	Err error

	// System has the same rules and properties as the original, in the same order. The
	// size of a state and of its key can differ, so keys must be computed again.
	System *System

	// NewConverter returns a function, for the use of one goroutine, that converts a
	// state from the previous encoding into zeroed memory. The function may panic like any
	// function of a model.
	NewConverter func() func(from, to Ptr)

	// NewInverse, which a result of Restore may have, is NewConverter for the opposite direction.
	NewInverse func() func(from, to Ptr)

	// Describe is set in a result of Restore if the model has System.NewDecoder. It describes the
	// encoding of all states that exist so far. No worker may run.
	Describe func() []byte
}
