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

// A Ledger lists the evidence of a check in the order of its discovery. It only grows.
type Ledger []Entry

// An Entry is one piece of evidence. Only this package defines entries.
type Entry interface{ addTo(*evidence) }

// A Search is the outcome of a search with the question's own constants. [Of] does not change it.
type Search struct{ *report.Outcome }

// A Trace is a result that has a trace, from a search with other constants.
type Trace struct {
	report.Property

	// Needs has the bounds that must rise for the trace, unless the user has asked to raise any bound.
	Needs map[string]int
}

// A Doubt keeps a property without a trace from passing, because a search that it needs has not finished.
type Doubt struct {
	Property string
	Limits   []explorer.Reason // if set, the outcome names these limits
	Witness  string            // if set, the remedy that the result states
}

// An Omission is something that the check leaves out. A trace of its property makes it irrelevant.
type Omission struct{ judge.Omission }

// evidence has the entries of a ledger by their kind.
type evidence struct {
	searches  []Search
	traces    []Trace
	doubts    []Doubt
	omissions judge.Omissions
}

func (s Search) addTo(e *evidence)   { e.searches = append(e.searches, s) }
func (t Trace) addTo(e *evidence)    { e.traces = append(e.traces, t) }
func (d Doubt) addTo(e *evidence)    { e.doubts = append(e.doubts, d) }
func (m Omission) addTo(e *evidence) { e.omissions = append(e.omissions, m.Omission) }
