package traces

// This file holds the verdict on the fix that a trace names.

import "slices"

// FixVerdict says whether a property holds after a fix. Its values appear in JSON results and in trace files.
type FixVerdict string

// The verdicts.
const (
	FixPasses    FixVerdict = "passes"      // a complete search within the bounds finds no violation
	FixProved    FixVerdict = "theorem"     // a theorem about the TLA+ module covers the fixed mode
	FixFails     FixVerdict = "still-fails" // another trace violates the property or its guarantee
	FixUndecided FixVerdict = "undecided"
)

// FixResult is a verdict with its counterexample.
type FixResult struct {
	Verdict   FixVerdict          `json:"verdict"`
	Remaining *RemainingViolation `json:"remaining,omitempty"` // nil unless the verdict is FixFails
}

// isValid reports whether r has a known verdict, and a violation exactly if that verdict is FixFails.
func (r *FixResult) isValid() bool {
	isKnown := slices.Contains([]FixVerdict{FixPasses, FixProved, FixFails, FixUndecided}, r.Verdict)
	return isKnown && (r.Verdict == FixFails) == (r.Remaining != nil)
}

// RemainingViolation identifies the search that finds another counterexample after a fix.
type RemainingViolation struct {
	Model     string            `json:"model"`
	Constants map[string]string `json:"constants"`
	Property  string            `json:"property"`
	// SameFaults says that the counterexample has only the faults and requests of the trace, so a replay finds it.
	SameFaults bool `json:"same_faults,omitempty"`

	Command string `json:"-"` // shows the counterexample; empty until a command line program has set it
}

// Command returns the command that shows the remaining violation, or "". The result may be nil.
func (r *FixResult) Command() string {
	if r == nil || r.Remaining == nil {
		return ""
	}
	return r.Remaining.Command
}
