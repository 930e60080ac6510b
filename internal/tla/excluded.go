package tla

// This file marks the last state of a trace if a constraint excludes it.

import (
	"fmt"

	"mc/internal/tla/eval"
	"mc/model/transition"
)

// excluded implements transition.Source.Excluded. It ignores a constraint with effects, whose value depends on the search.
func (w *worker) excluded(before, s transition.Ptr) string {
	quiet := w.explainer()
	firstFalse := func(constraints []formula, state, next eval.State) string {
		for _, f := range constraints {
			if f.code.HasEffects() {
				continue
			}
			if holds, err := quiet.machine(0).Holds(f.code, state, next); err == nil && !holds {
				return f.Name
			}
		}
		return ""
	}
	if name := firstFalse(w.spec.constraints, w.state(s), nil); name != "" {
		return fmt.Sprintf("the last state is outside the CONSTRAINT %s, but is still checked", name)
	}
	if before == nil {
		return ""
	}
	if name := firstFalse(w.spec.actionConstraints, w.state(before), w.state(s)); name != "" {
		return fmt.Sprintf("the last step is outside the ACTION_CONSTRAINT %s, but is still checked", name)
	}
	return ""
}
