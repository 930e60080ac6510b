// Package fixcheck holds the verdict on the fix that a trace names.
package fixcheck

import "slices"

// Verdict says whether a property holds after a fix. Its values appear in JSON results and in trace files.
type Verdict string

// The verdicts.
const (
	Passes    Verdict = "passes"      // a complete search within the bounds finds no violation
	Proved    Verdict = "theorem"     // a theorem about the TLA+ module covers the fixed mode
	Fails     Verdict = "still-fails" // another trace violates the property or its guarantee
	Undecided Verdict = "undecided"
)

// Result is a verdict with its counterexample.
type Result struct {
	Verdict   Verdict    `json:"verdict"`
	Remaining *Violation `json:"remaining,omitempty"` // nil unless the verdict is Fails
}

// IsValid reports whether r has a known verdict, and a violation exactly if that verdict is Fails.
func (r *Result) IsValid() bool {
	isKnown := slices.Contains([]Verdict{Passes, Proved, Fails, Undecided}, r.Verdict)
	return isKnown && (r.Verdict == Fails) == (r.Remaining != nil)
}

// Violation identifies the search that finds another counterexample after a fix.
type Violation struct {
	Model     string            `json:"model"`
	Constants map[string]string `json:"constants"`
	Property  string            `json:"property"`
	// SameFaults says that the counterexample has only the faults and requests of the trace, so a replay finds it.
	SameFaults bool `json:"same_faults,omitempty"`

	Command string `json:"-"` // shows the counterexample; empty until a command line program has set it
}

// Command returns the command that shows the remaining violation, or "". The result may be nil.
func (r *Result) Command() string {
	if r == nil || r.Remaining == nil {
		return ""
	}
	return r.Remaining.Command
}
