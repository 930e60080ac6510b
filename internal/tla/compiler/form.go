package compiler

// This file lets tests choose the form of a variable, where a search infers it from a sample.

import (
	"mc/internal/tla/eval"
)

// A Form is a way to store a variable.
type Form uint8

// The forms.
const (
	Inferred     Form = iota // as the sample suggests
	Handle                   // one field with the handle of the value
	Coded                    // one field with the code of the value in a dictionary
	Chunks                   // one field with the handle of a tree of chunks
	SplitCoded               // functions are split, and each other value has a code
	SplitHandles             // functions are split, and each other value has a handle
	Bits                     // functions, sets and sequences are split, even where the sample suggests one field

	// Forms is the number of forms.
	Forms = iota
)

func (f Form) String() string {
	return [Forms]string{"inferred", "handle", "coded", "chunks", "split and coded", "split into handles", "bits"}[f]
}

// splitsFunctions reports whether the form has fields for each value of a function.
func (f Form) splitsFunctions() bool { return f != Handle && f != Coded && f != Chunks }

// splitsSets reports whether the form may have a bit for each element of a set.
func (f Form) splitsSets() bool { return f == Inferred || f == Bits }

// leaf returns the plan for a position that is not split, or nil if the sample decides.
func (f Form) leaf(at *position) *plan {
	switch f {
	case Handle, SplitHandles:
		return &plan{at: at, bits: handleBits}
	case Chunks:
		return &plan{kind: eval.Chunked, at: at, bits: handleBits}
	}
	return nil
}

// A Variation changes a layout for a test. The zero value changes nothing.
type Variation struct {
	Forms  []Form // by variable; a variable without an entry is Inferred
	Faults Faults // also applies to every Program for the layout

	// AllImages makes a Program compute all images of a state even if the least one costs less.
	AllImages bool
}

func (v Variation) formOf(variable int) Form {
	if variable < len(v.Forms) {
		return v.Forms[variable]
	}
	return Inferred
}
