package judge

// This file decides what a result shows for each property.

import "mc/model"

// Status is what a run has established about a property. Unlike a verdict, it accounts for
// the limits that stopped the run, and for runs that try only some behaviors.
type Status uint8

// The statuses.
const (
	Incomplete Status = iota // a limit stopped the search
	Preempted                // the search ended at the violation of another property
	Holds
	HoldsInBounds
	Violated
	Reached
	Unreachable
	Vacuous
	NotSeen    // one trace or a sample has no violation, or does not reach the goal
	NotChecked // this kind of run cannot decide the property
	ScriptRuns // the assertions of a script are true
)

var statuses = map[model.Verdict]Status{model.Holds: Holds, model.HoldsWithinBounds: HoldsInBounds,
	model.Violated: Violated, model.Reached: Reached, model.Unreachable: Unreachable, model.Vacuous: Vacuous}

// Run describes the search or the script to which a row belongs.
type Run struct {
	Met      bool // the whole result is as expected
	Limited  bool // as in Result
	Scripted bool // the run follows a script or a saved trace
	Saved    bool // the run follows a saved trace
	Random   bool // the model chooses values at random
}

// Checked is the verdict on a property, with the finding of [Check].
type Checked struct {
	Kind      model.Kind
	Verdict   model.Verdict
	Script    bool // as in Property
	HasTrace  bool
	Preempted bool // the search ended at the violation of another property
	Counted   bool // the user asked how many states violate the property

	Met  bool
	Open bool // the expectation is unmet only because the run is inconclusive
	Note string

	HasGap bool // as in Finding
}

// Row is the decision on how a result presents a property.
type Row struct {
	Status  Status
	Note    string // a clause on the expectation, or ""
	Notable bool   // the summary of a suite includes the row
}

// Row decides the row of a property.
func (r Run) Row(p Checked) Row {
	status := r.status(p)
	return Row{status, r.note(p, status), r.notable(p, status)}
}

func (r Run) status(p Checked) Status {
	passes := p.Verdict == model.Holds || p.Verdict == model.HoldsWithinBounds
	found := p.HasTrace || p.Verdict == model.Violated
	sampled := r.Random || r.Scripted && !p.Kind.Temporal() // A search after the script decides liveness.
	switch {
	case p.Preempted:
		return Preempted
	case p.Script && passes:
		return ScriptRuns
	case p.Open && (r.Limited || p.HasGap) && !found:
		return Incomplete
	case sampled && passes, r.Scripted && p.Kind.IsGoal() && !found:
		return NotSeen
	}
	return statuses[p.Verdict]
}

func (r Run) note(p Checked, status Status) string {
	switch {
	case r.Met && p.Note == asExpected: // The answer says so for all properties.
		return ""
	case status == HoldsInBounds && !p.Met && p.Note == "":
		return "which a strict check rejects"
	}
	return p.Note
}

func (r Run) notable(p Checked, status Status) bool {
	switch {
	case p.Counted, r.Saved, status == Vacuous:
		return true
	case status == Preempted, status == Incomplete && r.Limited: // The answer gives the reason.
		return false
	}
	return !p.Met
}

// Status returns the status of a property after a simulation. The arguments say whether
// walks can decide the property, and whether some state satisfied its premise.
func (p Sampled) Status(decidable, premise bool) Status {
	switch {
	case !decidable:
		return NotChecked
	case p.Found && p.Kind.IsGoal():
		return Reached
	case p.Found:
		return Violated
	case p.Untested, !premise && !p.Kind.IsGoal():
		return Vacuous
	}
	return NotSeen
}
