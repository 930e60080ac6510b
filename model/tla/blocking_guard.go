package tla

// This file finds the guard that keeps an action from taking a given step.

import (
	"slices"

	"mc/internal/core"
	"mc/model/tla/internal/eval"
)

// maxWaived limits the false guards that one search tries.
const maxWaived = 2000

// blockingGuard implements core.Versions.BlockingGuard.
func (w *worker) blockingGuard(s core.Ptr, rule string, wanted func(next core.Ptr) bool) *core.Disabled {
	quiet, state := w.explainer(), w.state(s)
	action := slices.IndexFunc(w.spec.rules, func(r core.Rule) bool { return r.Name == rule })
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
