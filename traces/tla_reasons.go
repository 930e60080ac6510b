package traces

// This file explains why a TLA+ counterexample makes no progress.
//
// Invariant: a trace file does not store the reasons. Recording and replaying compute them, and
// an evaluation that fails only leaves them out.

import (
	"fmt"
	"slices"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/temporal"
	"mc/model/transition"
)

const (
	maxInstances   = 3    // of one action in a deadlock
	maxUnfair      = 8    // actions in one list
	maxCycleStates = 2000 // in a cycle that gets reasons
)

// Reasons explains why a TLA+ counterexample that ends in a deadlock, in stuttering or in a cycle
// makes no progress. For example, it lists the false conjunct of each action, or the enabled
// actions that lack fairness. Each element is one sentence, followed by the items that the sentence
// introduces. A trace that was read from a file has reasons only after a replay.
func (f *File) Reasons() [][]string { return f.reasons }

// findReasons sets the reasons of f, whose states are those of path.
func findReasons(m *executor, path *transition.Path, f *File) {
	if m.Source == nil || m.Source.LikeTLC || f.Verdict != model.Violated {
		return
	}
	var stopped error
	switch property := transition.PartName(f.Property.Name, transition.LivenessPart); {
	case f.Property.Name == model.DeadlockName:
		stopped = m.optionally(func() { f.reasons = disabledActions(m, path.Last()) })
	case f.Loop == nil || m.Temporal == nil || len(path.Steps)-f.Loop.To >= maxCycleStates:
	case !temporal.All(m.Temporal.Properties[property]).IsSafety(): // Fairness cannot prevent a finite violation.
		stopped = m.optionally(func() { f.reasons = unfairActions(m, &transition.Lasso{Path: *path, Loop: f.Loop.To}) })
	}
	if stopped != nil {
		f.reasons = [][]string{{"The reasons why the actions make no progress are omitted, because " + budget.Omission(stopped) + "."}}
	}
}

// disabledActions lists the first false conjunct of each action, the nearest misses first.
func disabledActions(m *executor, s transition.State) [][]string {
	list, omitted, err := m.Source.Disabled(s.Ptr())
	if err != nil {
		return nil
	}
	slices.SortStableFunc(list, func(a, b transition.Disabled) int { return b.Passed - a.Passed })
	group, shown := []string{"Each action stops at a false conjunct (nearest misses first):"}, map[string]int{}
	for _, d := range list {
		if rule := m.Rule(d.Rule); rule >= 0 && m.Rules[rule].Absent {
			continue
		}
		if shown[d.Rule] >= maxInstances || shown[d.Rule] > 0 && d.Passed == 0 {
			omitted++
			continue
		}
		shown[d.Rule]++
		group = append(group, fmt.Sprintf("%s: %s (%s)", d.Text, d.Reason, d.Location))
	}
	switch {
	case len(group) == 1:
		return nil
	case omitted == 1:
		group = append(group, "1 other instance of these actions gets no further.")
	case omitted > 1:
		group = append(group, fmt.Sprint(omitted, " other instances of these actions get no further."))
	}
	return [][]string{group}
}

// offer records the steps that one instance of an action has in the states of a cycle.
type offer struct {
	label  transition.Label
	states int  // in which it can change the state
	last   int  // the latest of these states, plus one
	taken  bool // it allows a step of the cycle
	leaves bool // it has a step to a state outside the cycle
}

// offersIn returns the actions that can change a state of a cycle, and the length of the cycle.
func offersIn(m *executor, lasso *transition.Lasso) (offers []*offer, length int) {
	var states []transition.State
	inCycle := map[transition.State]bool{}
	for i := lasso.Loop; i <= len(lasso.Steps); i++ {
		s := stateAt(&lasso.Path, i)
		states, inCycle[s] = append(states, s), true
	}
	end := states[0]
	if len(states) > 1 {
		step, found, err := m.ClosingStep(lasso)
		if err != nil || !found {
			return nil, 0
		}
		end = step.After
	}
	next, byLabel := append(slices.Clone(states[1:]), end), map[string]*offer{}
	for i, s := range states {
		err := m.eachSuccessor(s, func(step transition.Transition) bool {
			if step.After == s {
				return true
			}
			label := m.Source.Label(step.Action)
			o := byLabel[label.Text]
			if o == nil {
				o = &offer{label: label}
				byLabel[label.Text], offers = o, append(offers, o)
			}
			if o.last != i+1 {
				o.states, o.last = o.states+1, i+1
			}
			o.taken = o.taken || step.After == next[i]
			o.leaves = o.leaves || step.After != end && !inCycle[step.After]
			return true
		})
		if err != nil {
			return nil, 0
		}
	}
	return offers, len(states)
}

// unfairActions lists the actions that a lasso enables but never takes. The lasso is fair, so
// no fairness condition requires them.
func unfairActions(m *executor, lasso *transition.Lasso) (groups [][]string) {
	offers, length := offersIn(m, lasso)
	add := func(heading string, belongs func(*offer) bool) {
		var items []string
		for _, o := range offers {
			if belongs(o) {
				items = append(items, fmt.Sprintf("%s (%s)", o.label.Text, o.label.Location))
			}
		}
		if n := len(items) - maxUnfair; n > 1 {
			items = append(items[:maxUnfair], fmt.Sprint("and ", n, " more"))
		}
		if items != nil {
			groups = append(groups, slices.Insert(items, 0, heading))
		}
	}
	switch {
	case length == 1 && offers == nil:
		return [][]string{{"No action can change the last state, so fairness cannot prevent this behavior."}}
	case length == 1:
		add("These actions are enabled in the last state, but no weak fairness condition (WF, or fair in PlusCal) requires them:",
			func(*offer) bool { return true })
		return groups
	}
	add("These actions are enabled throughout the cycle and never taken. They lack weak fairness (WF, or fair in PlusCal):",
		func(o *offer) bool { return !o.taken && o.states == length })
	add("These actions are enabled in part of the cycle and never taken. They lack strong fairness (SF, or fair+ in PlusCal):",
		func(o *offer) bool { return !o.taken && o.states < length })
	if groups == nil {
		add("The cycle takes every enabled action. These have another outcome that leaves the cycle, but fairness of a whole action does not force it:",
			func(o *offer) bool { return o.leaves })
	}
	return groups
}
