package simulate

// This file supports models that generate all successors of a state at once. A walk of a TLA+
// model also checks successors that it does not take. As in TLC, those are the other successors
// of the chosen action, and the successors that a constraint excludes. No check uses a random number.

import (
	"slices"

	"mc/internal/core"
	"mc/model"
)

// maxPending limits the memory for the successors that wait for the choice of a rule.
const maxPending = 1 << 12

// successors holds the pending successors of the current state.
type successors struct {
	steps []successor
	words []uint64 // their states
}

type successor struct {
	action model.Action
	within bool
}

// choice is the step drawn so far among those of one rule.
type choice struct {
	seen    uint64
	action  model.Action
	state   core.Ptr
	pending int // its index among the pending successors, or -1
}

// drawForAllRules expands the state once and draws one step of each rule.
func (w *walker) drawForAllRules() {
	for i := range w.byRule {
		w.byRule[i].seen = 0
	}
	w.generated = 0
	w.dropPending()
	w.stopOn(w.single.Successors(w.state, func(st *core.Step) {
		w.generated++
		c, within := &w.byRule[st.Action.Rule], w.within(st)
		if within {
			if c.seen++; w.below(c.seen) == 0 {
				w.m.Copy(c.state, st.State)
				c.action, c.pending = st.Action, len(w.pending.steps)
			}
		}
		if w.m.Source == nil || w.weights[st.Action.Rule] == 0 {
			return
		}
		w.pending.steps = append(w.pending.steps, successor{st.Action, within})
		w.pending.words = append(w.pending.words, w.m.WordsOf(st.State)...)
		if len(w.pending.steps) == maxPending {
			w.stopOn(w.steps.Guard(func() { w.checkPending(func(int, successor) bool { return true }) }))
			w.dropPending()
		}
	}))
}

func (w *walker) dropPending() {
	w.pending.steps, w.pending.words = w.pending.steps[:0], w.pending.words[:0]
	for i := range w.byRule {
		w.byRule[i].pending = -1
	}
}

// checkAlternatives checks the successors that the walk does not take. The rule is -1 if it takes none.
func (w *walker) checkAlternatives(rule int) {
	w.checkPending(func(i int, s successor) bool {
		return !s.within || int(s.action.Rule) == rule && i != w.byRule[rule].pending
	})
}

func (w *walker) checkPending(wanted func(int, successor) bool) {
	for i, s := range w.pending.steps {
		if !wanted(i, s) {
			continue
		}
		copy(w.m.WordsOf(w.other), w.pending.words[i*w.m.Words():])
		w.alternative = &w.pending.steps[i]
		w.checker.CheckStep(w.state, s.action, w.other)
		w.focus(w.at, s.action.Rule)
		w.checkState(w.other, s.within)
		w.focus(w.at-1, 0)
	}
	w.alternative = nil
}

// untaken returns the step that is being checked if the walk does not take it, and otherwise nil.
func (w *walker) untaken() *core.Transition {
	if w.alternative == nil {
		return nil
	}
	return &core.Transition{Action: w.alternative.action, After: w.m.State(w.other)}
}

// taken returns the walk so far with any untaken step. It returns nil if the walk can be
// repeated, which is impossible before the first walk and for a model with effects.
func (w *walker) taken() *core.Path {
	if w.status == nil && w.tally.walks > 0 {
		return nil
	}
	path := &core.Path{Start: w.behavior.Start, Steps: slices.Clone(w.behavior.Steps)}
	if step := w.untaken(); step != nil {
		path.Steps = append(path.Steps, *step)
	}
	return path
}
