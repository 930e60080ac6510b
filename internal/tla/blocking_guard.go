package tla

// This file finds the guard that keeps an action from taking a given step.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/model/transition"
)

// maxWaived limits the false guards that one search tries.
const maxWaived = 2000

// blockingGuard implements transition.Versions.BlockingGuard.
func (w *worker) blockingGuard(s transition.Ptr, rule string, wanted func(next transition.Ptr) bool) *transition.Disabled {
	quiet, state := w.explainer(), w.state(s)
	action := slices.IndexFunc(w.spec.rules, func(r transition.Rule) bool { return r.Name == rule })
	for n := range maxWaived {
		found := false
		guard := quiet.machine(1).WithoutGuard(state, action, n, func(next eval.State) bool {
			found = wanted(pointerTo(next))
			return !found
		})
		if guard == nil {
			break
		}
		if found {
			return new(quiet.explainAttempt(quiet.labelOf(guard.Step), *guard, state))
		}
	}
	return nil
}
