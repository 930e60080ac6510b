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
		if w.offer(w.single, st.Action, st.State); len(w.pending.steps) == maxPending {
			w.stopOn(w.steps.Guard(w.checkAllPending))
		}
	}))
}

// offer adds a successor that g has generated to the choice for its rule, and to the pending ones.
func (w *walker) offer(g *core.Stepper, a model.Action, after core.Ptr) {
	w.generated++
	c, within := &w.byRule[a.Rule], w.within(g, a.Rule, after)
	if within {
		if c.seen++; w.below(c.seen) == 0 {
			w.m.Copy(c.state, after)
			c.action, c.pending = a, len(w.pending.steps)
		}
	}
	if w.m.Source != nil && w.weights[a.Rule] > 0 {
		w.pending.steps = append(w.pending.steps, successor{a, within})
		w.pending.words = append(w.pending.words, w.m.WordsOf(after)...)
	}
}

// drawForRule expands one rule and draws one of its steps. If the constraints allow none,
// it checks the successors and reports false.
func (w *walker) drawForRule(rule int) bool {
	c := &w.byRule[rule]
	c.seen, w.pending.steps, w.pending.words = 0, w.pending.steps[:0], w.pending.words[:0]
	if w.steps.NextOf(rule); c.seen == 0 && len(w.pending.steps) > 0 {
		w.checkAllPending()
	}
	return c.seen > 0
}

// receive takes a successor from drawForRule.
func (w *walker) receive(a model.Action, s core.Ptr) {
	w.m.Copy(w.arrived, s)
	w.steps.Select(w.arrived)
	w.offer(&w.steps.Stepper, a, w.arrived)
	if w.steps.Select(nil); len(w.pending.steps) == maxPending {
		w.checkAllPending()
	}
}

// countUndrawn expands the rules that the walk lacks, until it is clear that the state is no deadlock.
func (w *walker) countUndrawn() {
	defer w.steps.Receive(w.receive)
	for rule := 0; rule < len(w.m.Rules) && w.generated == 0; rule++ {
		if !w.m.Rules[rule].Absent && !slices.ContainsFunc(w.own, func(d draw) bool { return d.rule == rule }) {
			w.steps.Receive(func(model.Action, core.Ptr) { w.generated++ })
			w.steps.NextOf(rule)
		}
	}
}

func (w *walker) checkAllPending() {
	w.checkPending(func(int, successor) bool { return true })
	w.dropPending()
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
