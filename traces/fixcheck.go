package traces

// This file holds the verdict on the fix that a trace names.

import "slices"

// FixVerdict says whether a property holds after a fix. Its values appear in JSON results and in trace files.
type FixVerdict string

// The values of [FixResult.Verdict].
const (
	FixPasses    FixVerdict = "passes"      // a complete search within the bounds finds no violation
	FixProved    FixVerdict = "theorem"     // a theorem about the TLA+ module covers the fixed mode
	FixFails     FixVerdict = "still-fails" // another trace violates the property or its guarantee
	FixUndecided FixVerdict = "undecided"   // mc could not decide whether the property holds
)

// FixResult is the result of checking a model after a [Fix] is applied. A fix can prevent one
// counterexample and still allow another.
type FixResult struct {
	Verdict   FixVerdict          `json:"verdict"`             // whether the property then holds
	Remaining *RemainingViolation `json:"remaining,omitempty"` // nil unless the verdict is FixFails
}

// isValid reports whether r has a known verdict, and a violation exactly if that verdict is FixFails.
func (r *FixResult) isValid() bool {
	isKnown := slices.Contains([]FixVerdict{FixPasses, FixProved, FixFails, FixUndecided}, r.Verdict)
	return isKnown && (r.Verdict == FixFails) == (r.Remaining != nil)
}

// RemainingViolation identifies a check that still fails after a [Fix] is applied. It has what is
// needed to find that counterexample again, but not the counterexample itself.
type RemainingViolation struct {
	Model     string            `json:"model"`     // the model's name
	Constants map[string]string `json:"constants"` // the constants, with the fix
	Property  string            `json:"property"`  // the violated property

	// SameFaults means that the counterexample has only the faults and requests of the original
	// trace, so that replaying that trace with the fix finds it.
	SameFaults bool `json:"same_faults,omitempty"`

	// Command is a command line that shows the counterexample. It is empty until the caller sets
	// it.
	Command string `json:"-"`
}

// Command returns the command line that shows the remaining violation. It returns "" if there is
// none, or if r is nil.
func (r *FixResult) Command() string {
	if r == nil || r.Remaining == nil {
		return ""
	}
	return r.Remaining.Command
}
