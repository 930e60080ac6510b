package simulate

// This file supports models that generate all successors of a state at once. A walk of a TLA+
// model also checks successors that it does not take. As in TLC, those are the other successors
// of the chosen action, and the successors that a constraint excludes. No check uses a random number.

import (
	"slices"

	"mc/model"
	"mc/model/transition"
)

// maxPending limits the memory for the successors that wait for the choice of a rule.
const maxPending = 1 << 12

// successors holds the pending successors of the current state.
type successors struct {
	steps   []successor
	words   []uint64 // their states
	allowed uint64   // the number of steps within the constraints
}

func (s *successors) add(step successor, state []uint64) {
	if s.steps, s.words = append(s.steps, step), append(s.words, state...); step.within {
		s.allowed++
	}
}

func (s *successors) clear() { s.steps, s.words, s.allowed = s.steps[:0], s.words[:0], 0 }

type successor struct {
	action model.Action
	within bool
}

// choice is the step drawn so far among those of one rule.
type choice struct {
	generated uint64 // also counts the steps that a constraint excludes
	seen      uint64
	action    model.Action
	state     transition.Ptr
	pending   int // its index among the pending successors, or -1

	kept   successors // all those of the rule, if it has stuttered in the stay with the number keptIn
	keptIn uint64
}

// drawForAllRules expands the state once and draws one step of each rule.
func (w *walker) drawForAllRules() {
	for i := range w.byRule {
		w.byRule[i].generated, w.byRule[i].seen = 0, 0
	}
	w.generated = 0
	w.dropPending()
	w.stopOn(w.single.Successors(w.state, func(st *transition.Step) {
		if w.offer(st.Action, st.State); len(w.pending.steps) == maxPending {
			w.stopOn(w.steps.Guard(w.checkAllPending))
		}
	}))
}

// offer adds a successor from drawForAllRules to the choice for its rule, and to the pending ones.
func (w *walker) offer(a model.Action, after transition.Ptr) {
	w.generated++
	c, within := &w.byRule[a.Rule], w.within(w.single, a.Rule, after)
	if c.generated++; within {
		if c.seen++; w.below(c.seen) == 0 {
			w.m.Copy(c.state, after)
			c.action, c.pending = a, len(w.pending.steps)
		}
	}
	if w.m.Source != nil && w.weights[a.Rule] > 0 {
		w.pending.add(successor{a, within}, w.m.WordsOf(after))
	}
}

// drawForRule expands one rule and draws one of its steps. If the constraints allow none,
// it checks the successors and reports false.
func (w *walker) drawForRule(rule int) bool {
	w.seen, w.stay.generated = 0, w.generated
	w.pending.clear()
	if w.steps.NextOf(rule); w.generated == w.stay.generated {
		return false
	}
	if w.byRule[rule].pending = w.drawFrom(&w.pending); w.seen == 0 {
		w.checkAllPending()
	}
	return w.seen > 0
}

// receive takes a successor from drawForRule.
func (w *walker) receive(a model.Action, s transition.Ptr) {
	w.generated++
	w.m.Copy(w.arrived, s)
	w.steps.Select(w.arrived)
	w.pending.add(successor{a, w.within(&w.steps.Stepper, a.Rule, w.arrived)}, w.m.WordsOf(w.arrived))
	if w.steps.Select(nil); len(w.pending.steps) == maxPending {
		w.drawFrom(&w.pending)
		w.checkAllPending()
	}
}

// drawFrom adds the allowed steps of a list to those among which the walk chooses.
// It returns the index of the step that replaces the previous choice, or -1.
func (w *walker) drawFrom(list *successors) int {
	w.seen += list.allowed
	drawn := w.below(w.seen)
	if drawn >= list.allowed {
		return -1
	}
	i := int(drawn)
	if list.allowed < uint64(len(list.steps)) {
		for i = 0; drawn > 0 || !list.steps[i].within; i++ {
			if list.steps[i].within {
				drawn--
			}
		}
	}
	w.action = list.steps[i].action
	w.m.Copy(w.chosen, transition.PtrOf(&list.words[i*w.m.Words()]))
	return i
}

// countUndrawn expands the rules that the walk lacks, until it is clear that the state is no deadlock.
func (w *walker) countUndrawn() {
	defer w.steps.Receive(w.receive)
	for rule := 0; rule < len(w.m.Rules) && w.generated == 0; rule++ {
		if !w.m.Rules[rule].Absent && !slices.ContainsFunc(w.own, func(d draw) bool { return d.rule == rule }) {
			w.steps.Receive(func(model.Action, transition.Ptr) { w.generated++ })
			w.steps.NextOf(rule)
		}
	}
}

func (w *walker) checkAllPending() {
	w.checkPending(func(int, successor) bool { return true })
	w.dropPending()
}

func (w *walker) dropPending() {
	w.pending.clear()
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
	checked := w.state // Adjacent successors are often equal.
	for i, s := range w.pending.steps {
		if !wanted(i, s) {
			continue
		}
		w.alternative, w.other = &w.pending.steps[i], transition.PtrOf(&w.pending.words[i*w.m.Words()])
		w.checker.CheckStep(w.state, s.action, w.other)
		if w.focus(w.at, s.action.Rule); !w.m.Pure || !w.m.Equal(w.other, w.state) && !w.m.Equal(w.other, checked) {
			checked = w.other
			w.checkState(w.other, s.within)
		}
		w.focus(w.at-1, 0)
	}
	w.alternative = nil
}

// untaken returns the step that is being checked if the walk does not take it, and otherwise nil.
func (w *walker) untaken() *transition.Transition {
	if w.alternative == nil {
		return nil
	}
	return &transition.Transition{Action: w.alternative.action, After: w.m.State(w.other)}
}

// taken returns the walk so far with any untaken step. It returns nil if the walk can be
// repeated, which is impossible before the first walk and for a model with effects.
func (w *walker) taken() *transition.Path {
	if w.status == nil && w.tally.walks > 0 {
		return nil
	}
	path := &transition.Path{Start: w.behavior.Start, Steps: slices.Clone(w.behavior.Steps)}
	if step := w.untaken(); step != nil {
		path.Steps = append(path.Steps, transition.Transition{Action: step.Action, After: w.recorded(step.After.Ptr())})
	}
	return path
}
