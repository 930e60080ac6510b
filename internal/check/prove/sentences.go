package prove

// This file has the sentences that the text and the CI reports share.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/report/document"
)

// headline states a failure in a few words.
func headline(f document.Failure) string {
	switch {
	case f.Error != "" && f.Formula == "" && f.Action == "":
		return "The initial predicate has an evaluation error"
	case f.Error != "" && f.Formula == "":
		return f.Action + " has an evaluation error"
	case f.Error != "" && f.Action != "":
		return f.Formula + " has an evaluation error after " + f.Action
	case f.Error != "" && f.Obligation == document.Initiation:
		return f.Formula + " has an evaluation error in an initial state"
	case f.Error != "":
		return f.Formula + " has an evaluation error"
	case f.Obligation == document.Initiation:
		return f.Formula + " is false in an initial state"
	case f.Obligation == document.Consecution:
		return f.Action + " does not preserve " + f.Formula
	}
	return f.Formula + " does not follow from the lemmas"
}

// inductive is the name of the inductive invariant.
func (r *Report) inductive() string { return strings.Join(r.Inductive, ` /\ `) }

// bounds names the bounds on which the result depends.
func (r *Report) bounds() string {
	var bounds []string
	if r.MaxInt != nil {
		bounds = append(bounds, fmt.Sprintf("integers from Nat or Int up to %d in magnitude (%s)", *r.MaxInt, r.request.Flags.MaxInt))
	}
	if r.MaxLength != nil {
		bounds = append(bounds, fmt.Sprintf("sequences from Seq of up to %s (%s)", english.Count(*r.MaxLength, "item"), r.request.Flags.MaxLength))
	}
	return english.List(bounds, "and")
}

// scope names the executions that a proof covers.
func (r *Report) scope() string {
	if r.bounded() {
		return "executions of any length whose states and choices stay within these bounds: " + r.bounds()
	}
	return "executions of any length" + r.generality()
}

// conclusion says what the check has shown.
func (r *Report) conclusion() string {
	switch r.Verdict {
	case document.NotProved:
		return r.advice()
	case document.Inconclusive:
		return "Nothing is proved, and no failure was found."
	case document.Vacuous:
		if r.noStep {
			return "Nothing is proved, because no action is enabled within these bounds: " + r.bounds() + "."
		}
		if r.bounded() {
			return "Nothing is proved, because the model has no initial state within these bounds: " + r.bounds() + "."
		}
		return "Nothing is proved, because the model has no initial state."
	}
	var implied []string
	for _, invariant := range r.Invariants {
		if !slices.Contains(r.Inductive, invariant.Name) {
			implied = append(implied, invariant.Name)
		}
	}
	text := fmt.Sprintf("%s is inductive (%s, %s)", r.inductive(), english.Count(len(r.Lemmas), "lemma"), english.Count(len(r.Actions), "action"))
	if r.staysInBounds {
		text = "No initial state or step leaves the bounds. Within them, " + text
	}
	if len(implied) > 0 {
		text += " and implies " + english.List(implied, "and") + ". These invariants hold"
	} else {
		text += ". It holds"
	}
	text += " in " + r.scope() + "."
	return strings.Join(append([]string{text}, r.remedies...), " ")
}
