package tla

// This file explains why actions are disabled in a state.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
	"mc/model/transition"
)

const (
	// maxDisabled limits the instances of one action that get an explanation.
	maxDisabled = 50
	// maxInstances is the number of instances after which an instanceSet adds only the nearest misses.
	maxInstances = 5000
)

// disabled returns the actions without a step in s, in the order of the next-state relation, and
// the number of instances that it omits. After an error, the list ends at the failing action.
func (w *worker) disabled(s transition.Ptr) (list []transition.Disabled, omitted int, err error) {
	quiet := w.explainer()
	set := &instanceSet{w: quiet, byKey: map[instanceKey]*eval.Attempt{}, actions: make([]nearestMisses, len(w.spec.rules))}
	err = quiet.machine(0).Attempts(w.state(s), set.add)
	instances := slices.DeleteFunc(set.list, func(a *eval.Attempt) bool { return a.Enabled || a.False == nil })
	nearest := slices.SortedStableFunc(slices.Values(instances), func(a, b *eval.Attempt) int { return b.Passed - a.Passed })
	count, kept := map[int]int{}, map[*eval.Attempt]bool{}
	for _, a := range nearest {
		count[a.Action]++
		kept[a] = count[a.Action] <= maxDisabled
	}
	slices.SortStableFunc(instances, func(a, b *eval.Attempt) int { return a.Action - b.Action })
	for _, a := range instances {
		if kept[a] {
			list = append(list, quiet.explainAttempt(quiet.labelOf(a.Step), *a, w.state(s)))
		}
	}
	return list, set.dropped + len(instances) - len(list), publicError(err)
}

// explainer returns a worker without output that makes the random choices of w.
func (w *worker) explainer() *worker {
	quiet := &worker{spec: w.spec, stop: w.stop, skipped: w.skipped, muted: true}
	quiet.context().Status.Nonce = w.context().Status.Nonce
	return quiet
}

// instanceSet collects the instances of actions in bounded memory. An instance can have
// several alternatives, of which the set keeps the one that gets furthest.
type instanceSet struct {
	w       *worker
	list    []*eval.Attempt
	byKey   map[instanceKey]*eval.Attempt
	actions []nearestMisses
	dropped int // the disabled alternatives that are not in list
}

type instanceKey struct{ name, args string }

// nearestMisses counts the instances of an action that have the most true conjuncts.
type nearestMisses struct {
	passed, count int
	closed        bool // An enabled instance was dropped, and a later alternative might belong to it.
}

func (s *instanceSet) add(a eval.Attempt) {
	args := make([]value.Value, len(a.Args))
	for i, arg := range a.Args {
		args[i] = s.w.expandSmallSet(arg.Value)
	}
	key, nearest := instanceKey{a.Name, stateKey(args)}, &s.actions[a.Action]
	if known := s.byKey[key]; known != nil {
		if !known.Enabled && (a.Enabled || a.Passed > known.Passed) {
			*known = a
		}
		return
	}
	if !a.Enabled && a.Passed > nearest.passed {
		nearest.passed, nearest.count = a.Passed, 0
	}
	isNearest := !a.Enabled && a.Passed == nearest.passed
	if isNearest {
		nearest.count++
	}
	switch {
	case len(s.list) < maxInstances, isNearest && nearest.count <= maxDisabled && !nearest.closed:
		s.byKey[key] = new(a)
		s.list = append(s.list, s.byKey[key])
	case a.Enabled:
		nearest.closed = true
	default:
		s.dropped++
	}
}

func (w *worker) explainAttempt(label transition.Label, a eval.Attempt, state eval.State) transition.Disabled {
	x := w.explainConjunct(a.False, a.Bound, state, a.Next)
	return transition.Disabled{Label: label, Rule: a.Name, Reason: x.text, Location: location(x.at), Passed: a.Passed}
}
