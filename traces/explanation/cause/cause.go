// Package cause finds the wrong decision in a counterexample, and describes it with the values
// that were compared. The result, the replay and the browser all mark the step that it returns.
//
// The package reads only the views of a trace's states, so it explains Go models, TLA+ modules
// with a diagram and stored traces alike. Each kind of decision has one file: truncation.go,
// divergence.go, commit.go, isr.go and election.go. A model reports any other kind in [model.Turn].
// A view shows values but not rules, so only the model can give the reason for an election.
// No verdict depends on this package.
package cause

import (
	"fmt"
	"slices"

	"mc/model"
	"mc/traces"
)

// Cause is the decision that leads to a violation.
type Cause struct {
	Step int    // 0 if no single step is known to be at fault
	Text string // complete sentences, or "" if no cause is known
}

// String returns the cause as a labeled paragraph, or "" if no cause is known.
func (c Cause) String() string {
	switch {
	case c.Text == "":
		return ""
	case c.Step == 0:
		return "Cause: " + c.Text
	}
	return fmt.Sprintf("Cause (step %d): %s", c.Step, c.Text)
}

// blame ranks the decisions of a trace.
type blame int

const (
	ordinary blame = iota // The decision did no harm that lasts until the end of the trace.
	fault                 // A failure destroyed records. The protocol should tolerate that.
	hazard                // The controller trusted a replica that lacks committed records.
	defect                // A participant broke a rule on which the protocol relies.
)

// decision describes what a participant decided in one step.
type decision struct {
	Cause
	blame   blame
	replica string // whom the decision concerns; "" if the model reports it
}

// Of returns the cause of a recorded or replayed counterexample.
//
// A liveness violation is explained only by what blocks the progress that its property waits for; see wants.go and livelock.go.
// For a safety violation, the first defect is the cause, because later decisions rely on it. Without a defect,
// the cause is the first hazard, the last fault, or else the last step. No such cause follows the step that
// removes the last copy of a committed record, because no later decision can save that record.
func Of(f *traces.File) Cause {
	if f.Verdict != model.Violated {
		return Cause{}
	}
	t := read(f)
	var all []decision
	byBlame := map[blame][]Cause{}
	for i := 1; i < f.States(); i++ {
		for _, d := range t.decisions(i) {
			if !f.Steps[d.Step-1].Aside {
				all, byBlame[d.blame] = append(all, d), append(byBlame[d.blame], d.Cause)
			}
		}
	}
	if f.Loop != nil && t.tracksISR() {
		return t.stallCause(all)
	}
	slices.SortStableFunc(byBlame[defect], func(a, b Cause) int { return a.Step - b.Step })
	slices.Reverse(byBlame[fault])
	lostRecords := slices.Concat(byBlame[hazard], byBlame[fault])
	deadline := t.length()
	if x, step := t.lastCopyLoss(); step > 0 {
		deadline = step
		if t.onlyFaultsRemove(x) { // The choice of a leader did not matter.
			lostRecords = append([]Cause{t.commitBelowMinISR(x, step)}, byBlame[fault]...)
		}
	}

	candidates := byBlame[defect]
	switch {
	case !t.tracksISR():
		candidates = slices.Concat(candidates, lostRecords, byBlame[ordinary])
	case f.Property.Name == model.DeadlockName:
	case t.onlyLastStepMatters() && t.lowersHW(t.length()): // A leader without committed records has a lower HW.
		candidates = append(slices.Concat(candidates, byBlame[hazard]), t.lastDecision())
	case t.onlyLastStepMatters():
		candidates = append(candidates, t.lastDecision())
	default:
		candidates = append(slices.Concat(candidates, lostRecords), t.lastDecision())
	}
	for _, c := range candidates {
		if c.Text != "" && c.Step <= deadline {
			return c
		}
	}
	return Cause{}
}

// decisions returns the decisions that step i takes or reveals, the most specific first.
func (t *trace) decisions(i int) []decision {
	all := t.reported(i)
	if t.states == nil {
		return all
	}
	kinds := []func(step int, replica string) decision{t.truncation}
	if t.tracksISR() {
		kinds = append(kinds, t.divergence, t.futileTruncation, t.forgottenExpansion, t.commit, t.keptOffsets,
			t.election, t.registration, t.expansion, t.admission, t.shrink)
	}
	for _, kind := range kinds {
		for _, name := range t.names {
			if d := kind(i, name); d.Text != "" {
				d.replica = name
				all = append(all, d)
			}
		}
	}
	return all
}

// reported returns the causes that the model itself names for step i.
func (t *trace) reported(i int) (all []decision) {
	for _, turn := range t.file.Steps[i-1].Turns {
		isReason := t.tracksISR() && (turn.Kind == model.Election || turn.Kind == model.Commit)
		if turn.Cause == "" || isReason {
			continue
		}
		rank := defect
		switch turn.Kind {
		case model.MissedUpdate:
			rank = ordinary
		case model.Loss:
			rank = fault
		}
		all = append(all, decide(i, rank, turn.Words+turn.Cause+"."))
	}
	return all
}

// reason returns the clause that the model adds to the election or the commit in step i, or "".
// The states decide whether that step is at fault.
func (t *trace) reason(i int, kind model.TurnKind) string {
	for _, turn := range t.file.Steps[i-1].Turns {
		if turn.Kind == kind && turn.Cause != "" {
			return turn.Cause
		}
	}
	return ""
}

// onlyLastStepMatters reports whether the trace violates an action property with a step that
// removes no record. An earlier loss of records then only prepares that step.
func (t *trace) onlyLastStepMatters() bool {
	last := t.length()
	if last == 0 || t.file.Property.Kind != model.Step.String() {
		return false
	}
	return !slices.ContainsFunc(t.names, func(name string) bool { return t.removed(last, name) != nil })
}

// lastDecision describes the step in which the property becomes false.
func (t *trace) lastDecision() Cause {
	last := t.length()
	if last == 0 {
		return Cause{}
	}
	for _, d := range t.decisions(last) {
		if d.Step == last {
			return d.Cause
		}
	}
	return Cause{last, t.file.Steps[last-1].Words}
}

func decide(step int, rank blame, sentences ...string) decision {
	return decision{Cause: Cause{step, paragraph(sentences...)}, blame: rank}
}
