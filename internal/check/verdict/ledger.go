// Package verdict decides the verdicts of a check from the evidence that its searches have collected.
//
// A check appends its evidence to a [Ledger], and [Of] turns that ledger into an outcome.
// This package cannot search, so the same ledger always gives the same verdicts.
package verdict

import (
	"mc/explorer"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// A Ledger lists the evidence of a check in the order of its discovery. It starts with a search, and only grows.
type Ledger []Entry

// An Entry is one piece of evidence. verdict.go has the rule of each kind.
type Entry interface {
	applyTo(*report.Outcome, Question)
}

// A Search is the outcome of a search with the question's own constants, for some or all of its properties.
type Search struct{ *report.Outcome }

// A Trace is a result that has a trace, from a search with other constants.
type Trace struct {
	report.Property

	// Needs has the bounds that a trial has raised for the trace.
	Needs map[string]int
}

// A Theorem covers every property of the question, and the model has passed its guard.
type Theorem struct{}

// A SmallerPass says that a property has passed only a search with lower bounds.
type SmallerPass struct{ Property string }

// An Untestable property cannot fail with the constants of the question.
type Untestable struct {
	Property string
	Witness  string // if set, the sentence that says why
}

// A Doubt says that a search which a property needs has not finished.
type Doubt struct {
	Property string
	Limits   []explorer.Reason // if set, the limits that have stopped the search
	Remedy   string            // if set, the result states this text, and the question's own search remains complete
}

// A Waiver says that a search with wider bounds has waived a property.
type Waiver struct{ Property, Reason string }

// Limits replace the limits that the last search has reached. Without any, no higher limit would change a verdict.
type Limits []explorer.Reason

// A Log has a sentence for each of some searches.
type Log []string

// Omissions are things that the check leaves out.
type Omissions []judge.Omission
