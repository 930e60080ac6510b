package prove

// This file says what the failures of a proof mean, and what to do about them.

import (
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/report/document"
	"mc/traces/explanation"
	"mc/traces/tell"
)

// maxPrintedSteps limits a counterexample that is printed without Style.Whole.
const maxPrintedSteps = 40

// finding states what the counterexample shows.
func (r *Report) finding() string {
	when := " after " + english.Count(r.Search.Steps, "step")
	if r.Search.Steps == 0 {
		when = " in an initial state"
	}
	if r.Violated() {
		return "the invariant " + r.Search.Formula + " is violated" + when
	}
	return "the lemma " + r.Search.Formula + " is false" + when
}

// advice says what to do about the failures.
func (r *Report) advice() string {
	s, text := r.Search, "Nothing is proved."
	switch {
	case r.Violated():
		return "Nothing is proved, because " + r.finding() + ". No lemma can repair the proof, so correct the module or that invariant." + r.replacementAdvice()
	case r.Counterexample != nil:
		text = "Nothing is proved, because " + r.finding() + ". Weaken that lemma, or correct the module if the trace shows a mistake."
		if len(r.guarantees()) > 0 && s.Error == "" {
			text += " A search of " + r.searchedStates() + " found no violation of an invariant"
			if !s.Exhaustive {
				text += ", but a longer trace may have one"
			}
			text += "."
		}
	case s != nil && s.Outcome == document.EvaluationError:
		return "Nothing is proved, because a reachable state has an evaluation error. Correct this expression: " + firstLine(s.Error)
	case r.hasFailure(document.Initiation):
		text += " A failure in an initial state is real: correct the formula or the initial predicate."
	case s == nil || s.Error != "":
		text += " The state of a failure may be unreachable. In that case, add a lemma that excludes it."
	case s.Exhaustive:
		text += " A search of " + r.searchedStates() + " found no failure, so a lemma is missing. Add one that excludes the state of each failure."
	default:
		text += " A search of " + r.searchedStates() + " found no failure, so a lemma may be missing. If the state of a failure is unreachable, " +
			"add a lemma that excludes it. A trace beyond this search can still violate a lemma or an invariant."
	}
	if r.hasFailure(document.Definedness) {
		text += " Each lemma needs a value in every state that the lemmas before it allow, reachable or not."
	}
	if text += r.replacementAdvice(); s != nil && s.Error != "" {
		text += " The search of the reachable states stopped: " + firstLine(s.Error)
	}
	return text
}

func (r *Report) searchedStates() string {
	states := english.Count(int(r.Search.States), "reachable state")
	if r.Search.Exhaustive {
		return "all " + states
	}
	text := fmt.Sprintf("%s (up to %s)", states, english.Count(r.Search.Depth, "step"))
	if r.Search.Walks > 0 {
		text += " and " + english.Count(int(r.Search.Walks), "random walk")
	}
	return text
}

func (p *printer) printsCounterexample() bool {
	return p.Counterexample != nil && (p.Search.Steps <= maxPrintedSteps || p.style.Whole)
}

// counterexample prints the trace that the search found, if any.
func (p *printer) counterexample(short bool) {
	if p.printsCounterexample() {
		o := tell.Options{Color: p.style.Color, Width: p.style.Width, Unicode: true, Unfolded: true, Short: short}
		p.WriteString(tell.Page(explanation.Of(explanation.Run{Trace: p.Counterexample}), o).Steps)
	} else if p.Counterexample != nil {
		p.Wrap("", "Add "+p.request.Flags.Full+" to print the trace.")
	}
	if p.Counterexample != nil && p.Search.Trace != "" {
		p.Wrap("", "The trace is saved in "+p.Search.Trace)
	}
}

// NeedsLemmas reports whether a change of the lemmas may let the proof succeed.
func (r *Report) NeedsLemmas() bool { return len(r.Failures) > 0 || r.unsupported || r.isOpen() }

// isOpen reports whether the result does not pass, and an attempt without bounds fell short.
func (r *Report) isOpen() bool { return r.Code != 0 && r.proved() && len(r.shortfalls()) > 0 }

// repair says what to change in a spec whose proof has no failure and does not pass, or returns "".
func (r *Report) repair() string {
	if r.isOpen() {
		return "To look for a state in which such an obligation fails, raise max_int or max_length in the spec."
	}
	if !r.unsupported || len(r.Lemmas) == 0 {
		return ""
	}
	first := r.Lemmas[0]
	return fmt.Sprintf("The lemmas begin with %s (%s:%d). A new variable needs its type there. "+
		"If an action's safety depends on the variable, a further lemma must relate it to the others.", first.Name, first.File, first.Line)
}

func (r *Report) hasFailure(obligations ...string) bool {
	return slices.ContainsFunc(r.Failures, func(f document.Failure) bool { return slices.Contains(obligations, f.Obligation) })
}
