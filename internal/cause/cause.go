// Package cause finds the wrong decision in a counterexample. The result, the replay and
// the browser all mark the step that it returns.
package cause

import (
	"cmp"

	"mc/model"
	"mc/traces"
)

// Cause is the decision that leads to a violation.
type Cause struct {
	Step int    // 0 if no single step is known to be at fault
	Text string // complete sentences, or "" if the model does not describe the decision
}

// Of returns the cause of a recorded or replayed counterexample.
func Of(f *traces.File) Cause {
	step := causeStep(f)
	if step == 0 || f.Verdict != model.Violated {
		return Cause{}
	}
	for _, t := range f.Steps[step-1].Turns {
		if t.Cause != "" {
			return Cause{step, t.Words + t.Cause + "."}
		}
	}
	return Cause{Step: step}
}

// causeStep returns the first step that the model names as a cause, or else the step
// that removed a committed record. It returns 0 if no cause is known.
//
// A protocol must tolerate a node that has missed an update, so such a cause counts only if there
// is no other. It must also tolerate a loss, so a wrong belief that follows a loss takes its place.
func causeStep(f *traces.File) int {
	missed, loss := 0, 0
	for i := range f.Steps {
		for _, t := range f.Steps[i].Turns {
			switch {
			case t.Cause == "" || f.Steps[i].Aside:
			case t.Kind == model.Missed:
				missed = cmp.Or(missed, i+1)
			case t.Kind == model.Loss:
				loss = cmp.Or(loss, i+1)
			case t.Kind == model.Belief:
				return i + 1
			default:
				return cmp.Or(loss, i+1)
			}
		}
	}
	if step := cmp.Or(loss, missed); step > 0 {
		return step
	}
	if losses := f.Analysis().Losses; len(losses) > 0 {
		return cmp.Or(losses[0].Cut, losses[0].Early)
	}
	return 0
}
