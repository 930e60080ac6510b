package judge

import (
	"fmt"
	"slices"
	"strings"
)

// Omission is something that a result leaves out. The bounds in a result's header are not
// omissions, and neither are the states beyond a limit, which the verdict itself describes.
type Omission struct {
	Kind OmissionKind `json:"kind"`

	// Scope decides whether the result can pass. It is empty for a gap.
	Scope Scope `json:"scope,omitempty"`

	// Property names the only property whose verdict is affected. If it is empty, all are.
	Property string `json:"property,omitempty"`

	// Text is a clause that can stand alone, such as "Safe is waived after a crash".
	Text string `json:"message"`

	// Detail, if set, replaces Text where a report has room for the cause or the remedy.
	Detail string `json:"detail,omitempty"`

	// File and Line locate the cause in a TLA+ module, if it has a place there.
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`

	// Reason says when a waiver applies, such as "after a crash".
	Reason string `json:"reason,omitempty"`

	// Accept is a sentence with the flag or spec line that accepts a gap. If it is empty,
	// the expected verdict holds-within-bounds does so.
	Accept string `json:"accept,omitempty"`

	// Separate marks a gap that changes no verdict, so that no expected verdict accepts it.
	Separate bool `json:"-"`

	IsAmbiguity bool `json:"-"` // see transition.SourceWarning
}

// Scope says who chose an omission. The origin of an omission decides its effect, and its kind does not.
type Scope string

// The scopes. The zero value is a gap, so that an omission passes only if its source says why.
const (
	Gap          Scope = ""              // mc's own choice, or an input that defeats itself
	Chosen       Scope = "chosen"        // the user's bounds or settings, or the default sizes and faults
	UnlessStrict Scope = "unless-strict" // the user's choice, which [Options.Strict] rejects
	Disputed     Scope = "disputed"      // another reading of the input may have another result, so not even a counterexample decides the check
	Harmless     Scope = "harmless"      // it can hide an evaluation error, but no violation
)

// OmissionKind labels an omission, and decides nothing. JSON results and SARIF rules contain the values, so they must not change.
type OmissionKind string

// The kinds of omissions.
const (
	Waiver               OmissionKind = "waiver"                // a property did not apply in a checked state
	MissingConfig        OmissionKind = "missing-configuration" // nothing names the properties of a module
	UnfinishedEvaluation OmissionKind = "unfinished-evaluation" // a limit ended the evaluation of a formula
	SkippedControl       OmissionKind = "skipped-control"       // a control of the spec did not run
	SkippedGridPoint     OmissionKind = "skipped-grid-point"    // a point of the spec's grid was not searched
	SkippedStep          OmissionKind = "skipped-step"          // a step of a script is impossible in the selected version
	SkippedEvent         OmissionKind = "skipped-event"         // the search of every timing lacks an event of its script or incident
	UntakenAction        OmissionKind = "untaken-action"        // no search takes an action that an edit adds to a built-in module
	SkippedFairness      OmissionKind = "skipped-fairness"      // a fairness condition was not evaluated in every state
	AlteredTranslation   OmissionKind = "altered-translation"   // a PlusCal translation changes its algorithm's meaning
	AssignedUnchanged    OmissionKind = "assigned-unchanged"    // an action both assigns a variable and lists it under UNCHANGED
	UncheckedProperty    OmissionKind = "unchecked-property"    // a configured property was not checked
	UncheckedAssumption  OmissionKind = "unchecked-assumption"  // an ASSUME was not evaluated
	ExceededBound        OmissionKind = "exceeded-bound"        // an initial state or a step leaves the bounds of a proof
	FixedConstant        OmissionKind = "fixed-constant"        // a proof covers only the configured value of a constant that should be arbitrary
	SmallBounds          OmissionKind = "small-bounds"          // the bounds are too small for a known violation
	UnknownString        OmissionKind = "unknown-string"        // a setting has a string that the specification lacks
	DoubtedTrace         OmissionKind = "doubted-trace"         // the pass of a saved trace rests on an assumption
	SuspectedViolation   OmissionKind = "suspected-violation"   // no search has settled the evidence of a reduced search against a pass
	NarrowView           OmissionKind = "narrow-view"           // a property reads a variable that the VIEW omits, and the search with it is incomplete
	UnmetNeed            OmissionKind = "unmet-need"            // a user's property reads a value that the model does not track
)

// EditedModule marks a warning in a CI report about a copy of a built-in module. No result
// has such an omission, because the edit may be intended.
const EditedModule OmissionKind = "edited-module"

// Omissions lists what a result leaves out.
type Omissions []Omission

// Of returns the omissions that affect the verdict on a property.
func (list Omissions) Of(property string) Omissions {
	return slices.DeleteFunc(slices.Clone(list), func(m Omission) bool { return m.Property != "" && m.Property != property })
}

// OfKind returns the omissions of one kind, or nil.
func (list Omissions) OfKind(kind OmissionKind) (found Omissions) {
	for _, m := range list {
		if m.Kind == kind {
			found = append(found, m)
		}
	}
	return found
}

// Except returns the omissions of the other kinds.
func (list Omissions) Except(kind OmissionKind) Omissions {
	return slices.DeleteFunc(slices.Clone(list), func(m Omission) bool { return m.Kind == kind })
}

// Suffix returns the text that follows a verdict. Each clause starts with a semicolon.
// Similar omissions share one clause.
func (list Omissions) Suffix() string {
	var text strings.Builder
	for rest := list.Notable(); len(rest) > 0; {
		first, before := rest[0], len(rest)
		rest = slices.DeleteFunc(rest, first.resembles)
		text.WriteString("; " + first.clause(before-len(rest)))
	}
	return text.String()
}

func (m Omission) resembles(other Omission) bool {
	return m.Kind == other.Kind && (m.Text == other.Text || m.isPlace() && other.isPlace() || m.Reason != "" && m.Reason == other.Reason)
}

// isPlace reports whether the text of m ends in a place, to which further places can be added.
func (m Omission) isPlace() bool {
	return (m.Kind == AlteredTranslation || m.Kind == AssignedUnchanged) && !m.isDisputed()
}

func (m Omission) isDisputed() bool { return m.Scope == Disputed }

// clause describes n omissions that resemble m.
func (m Omission) clause(n int) string {
	switch {
	case n > 1 && m.Reason != "":
		return fmt.Sprintf("%d properties are waived %s", n, m.Reason)
	case n == 2 && m.isPlace():
		return m.Text + " and 1 other place"
	case n > 2 && m.isPlace():
		return fmt.Sprintf("%s and %d other places", m.Text, n-1)
	}
	return m.Text
}

// Gaps returns the omissions that keep a property from passing, unless an expectation accepts them.
func (list Omissions) Gaps(o Options) Omissions {
	return slices.DeleteFunc(slices.Clone(list), func(m Omission) bool {
		return m.Scope != Gap && m.Scope != Disputed && (m.Scope != UnlessStrict || !o.Strict)
	})
}

// Notable returns the omissions that a brief result shows.
func (list Omissions) Notable() Omissions {
	return slices.DeleteFunc(slices.Clone(list), func(m Omission) bool { return m.Scope == Harmless })
}
