package compilertest

// This file lists all that a search can learn from a System about one state.

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"mc/model"
	"mc/model/temporal"
	"mc/model/transition"
)

// A fact is one result of a System, in a form that does not depend on the encoding.
type fact struct {
	subject   string
	index     int              // of the action, property or atom
	successor transition.State // in the original encoding; zero for a fact about the state alone
	result    string
}

type observation struct {
	facts    []fact
	identity string // depends on the encoding
	failed   bool   // some fact is an error
	conflict error  // two facts contradict each other
}

// observe evaluates everything in a state. The function restore converts a state to the original encoding.
func observe(sys *transition.System, r transition.Reduction, state transition.State, restore func(transition.State) transition.State) (o observation) {
	stepper, s := sys.NewStepper(transition.Exact), state.Ptr()
	if sys.Rehearse != nil { // Both encodings start with the same registers, and must have the same effects on them.
		status, previous := sys.Rehearse(), []transition.State{restore(state)}
		status.Level, status.Predecessors = 2, func() []transition.State { return previous }
	}
	var successor transition.State
	note := func(subject string, index int, evaluate func() bool) {
		f := fact{subject: subject, index: index, successor: successor}
		if err := stepper.Guard(func() { f.result = strconv.FormatBool(evaluate()) }); err != nil {
			f.result, o.failed = err.Error(), true
		}
		o.facts = append(o.facts, f)
	}
	refuted := make([]bool, len(sys.Rules))
	if sys.Refute != nil { // This comes first, so that it finds the registers of another state.
		sys.Refute(s, refuted)
	}
	var steps []transition.Transition
	if err := stepper.Successors(s, func(st *transition.Step) {
		steps = append(steps, transition.Transition{Action: st.Action, After: sys.State(st.State)})
	}); err != nil {
		o.facts, o.failed = append(o.facts, fact{subject: "error after successors", index: len(steps), result: err.Error()}), true
	}
	if sys.ListNext != nil {
		states, rules, listed := sys.ListNext(s)
		var list []transition.Transition
		for i := 0; listed && i < len(rules); i++ {
			list = append(list, transition.Transition{Action: model.Action{Rule: rules[i]}, After: sys.State(transition.PtrOf(&states[i*sys.Words()]))})
		}
		if listed && (o.failed || !slices.Equal(list, steps)) {
			o.conflict = errors.New("the list of successors differs from the next-state relation")
		}
	}
	for rule := range sys.Rules {
		var own []transition.State
		note("the action alone", rule, func() bool {
			if refuted[rule] {
				return true
			}
			if err := sys.NextOf(rule, s, func(_ model.Action, after transition.Ptr) { own = append(own, sys.State(after)) }); err != nil {
				transition.Fail(err)
			}
			return true
		})
		for _, after := range own {
			o.facts = append(o.facts, fact{subject: "successor by the action alone", index: rule, successor: restore(after)})
		}
		if !o.failed && !slices.EqualFunc(own, slices.DeleteFunc(slices.Clone(steps), func(t transition.Transition) bool { return int(t.Action.Rule) != rule }),
			func(after transition.State, t transition.Transition) bool { return after == t.After }) && !sys.Rules[rule].Absent {
			o.conflict = fmt.Errorf("the action %s has other successors alone than in the next-state relation", sys.Rules[rule].Name)
		}
	}
	stateAtoms, stepAtoms := countAtoms(sys.Temporal)
	note("constraint", 0, func() bool { return sys.Within == nil || sys.Within(s) })
	for i, p := range sys.Properties {
		note(p.Name, i, func() bool { return (p.State == nil || p.State(s) == nil) && (p.Goal == nil || !p.Goal(s)) })
	}
	for atom := range stateAtoms {
		note("state atom", atom, func() bool { return sys.Temporal.State(atom, s) })
	}
	note("identity", 0, func() bool {
		o.identity = fmt.Sprint(sys.NewStepper(r).Identity(sys.Clone(s)))
		return true
	})
	for _, step := range steps {
		next := step.After.Ptr()
		successor = restore(step.After)
		note("successor by action", int(step.Action.Rule), func() bool { return sys.ActionConstraint == nil || sys.ActionConstraint(s, next) })
		note("constraint", 0, func() bool { return sys.Within == nil || sys.Within(next) })
		for i, p := range sys.Properties {
			if p.Step != nil {
				note(p.Name, i, func() bool { return p.Step(s, step.Action, next) == nil })
			}
		}
		for atom := range stepAtoms {
			note("step atom", atom, func() bool { return sys.Temporal.Step(atom, s, next) })
		}
	}
	return o
}

// countAtoms returns the numbers of atoms in the formulas of t, which may be nil.
func countAtoms(t *transition.Temporal) (states, steps int) {
	if t == nil {
		return 0, 0
	}
	var visit func(*temporal.Formula)
	visit = func(f *temporal.Formula) {
		switch f.Op {
		case temporal.State:
			states = max(states, f.Atom+1)
		case temporal.Step:
			steps = max(steps, f.Atom+1)
		}
		for _, arg := range f.Args {
			visit(arg)
		}
	}
	visit(temporal.All(t.Fairness))
	for _, conjuncts := range t.Properties {
		visit(temporal.All(conjuncts))
	}
	return states, steps
}
