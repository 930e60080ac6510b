// Package conclude decides what it means that a check found no counterexample.
//
// Every search, every simulation and every postcondition gets its verdict from
// [Record.Verdict]. No other code may decide that a property holds.
package conclude

import "mc/model"

// Record describes how a search or a simulation ended. The zero value proves nothing.
type Record struct {
	// States is the number of states within the constraints that were checked.
	States uint64
	// Complete says that the search ended because no state was left to expand, or because
	// the model ended it.
	Complete bool

	Excluded       bool // a constraint excluded a state
	Exited         bool // the model ended the search while states were left
	StoppedAtFirst bool // a violation of another property ended the search
	Drawn          bool // the model has random operators, of which a search follows one draw
	Aborted        bool // the search stopped before it had checked all of its states

	// Restriction says why the search may have skipped states within its limits.
	Restriction string

	// Sampled marks the record of a simulation, whose walks took Steps steps in total.
	Sampled   bool
	Steps     uint64
	Unchecked bool // the checks of none of those steps finished
}

// Exhaustive reports whether the search visited every reachable state.
func (r Record) Exhaustive() bool {
	return r.Complete && !r.Excluded && !r.Exited && !r.Drawn && r.Restriction == ""
}

// Property describes a property for which no counterexample was found, or a goal that was
// not reached. Each text is a reason for users, and is empty if it does not apply.
type Property struct {
	Kind model.Kind
	// Postcondition marks a formula that describes the finished search.
	Postcondition bool

	Undecided string // why the check of the property did not finish
	Bounded   string // why a violation can exist although the check found none
	Vacuous   string // why the property was never tested
	Untested  bool   // the property was never tested, and its premise explains that
}

// StoppedAtFirst is the reason for a property that is open because another one is violated.
const StoppedAtFirst = "the search stopped at the first violation"

// oneDraw is the reason for a verdict that other random choices could change.
const oneDraw = "the search followed only one draw of the random operators"

// Overall returns the verdict on a search whose properties have the given verdicts.
func (r Record) Overall(properties []model.Verdict) model.Verdict {
	if len(properties) == 0 && r.Restriction != "" {
		return model.Inconclusive
	}
	return model.OverallVerdict(properties, r.Exhaustive())
}

// Verdict returns the verdict on p, and the reason if the verdict needs one.
func (r Record) Verdict(p Property) (model.Verdict, string) {
	goal := p.Kind.IsGoal()
	switch {
	case r.StoppedAtFirst:
		return model.Inconclusive, StoppedAtFirst
	case r.Aborted:
		return model.Inconclusive, "the search stopped during an evaluation"
	case r.Sampled && r.Steps == 0:
		return model.Inconclusive, "no walk took a step"
	case r.Unchecked:
		return model.Inconclusive, "no walk was checked completely"
	case p.Postcondition && r.Restriction != "":
		return model.Inconclusive, r.Restriction
	case p.Postcondition && !r.Complete && !r.Sampled:
		return model.Inconclusive, "the search stopped before it was complete"
	case p.Postcondition && r.Drawn:
		return model.HoldsWithinBounds, oneDraw
	case p.Postcondition:
		return model.Holds, ""
	case goal && r.Exhaustive():
		return model.Unreachable, ""
	case goal && r.Drawn && r.Restriction == "":
		return model.Inconclusive, oneDraw
	case goal:
		return model.Inconclusive, r.Restriction
	case r.States == 0 && !r.Sampled:
		return r.withoutStates()
	case p.Undecided != "":
		return model.Inconclusive, p.Undecided
	case r.Restriction != "":
		return model.Inconclusive, r.Restriction
	case p.Kind.Temporal() && !r.Complete:
		return model.Inconclusive, "the search is incomplete; the explored states contain no violation"
	case p.Bounded != "":
		return model.HoldsWithinBounds, p.Bounded
	case p.Vacuous != "" || p.Untested:
		return model.Vacuous, p.Vacuous
	case r.Drawn:
		return model.HoldsWithinBounds, oneDraw
	case r.Exhaustive():
		return model.Holds, ""
	}
	return model.HoldsWithinBounds, ""
}

func (r Record) withoutStates() (model.Verdict, string) {
	switch {
	case !r.Complete:
		return model.Inconclusive, "the search stopped before it had checked the initial states"
	case r.Excluded:
		return model.Vacuous, "no initial state satisfies the state constraint"
	}
	return model.Vacuous, "the model has no initial state"
}
