package schedule

// This file runs a script of the plain language. It follows every initial state and every outcome of each action.

import (
	"errors"
	"fmt"
	"slices"

	"mc/model"
	"mc/model/transition"
)

// maxChoices limits the steps that a script follows over all choices of outcomes.
const maxChoices = 1_000_000

var errTooManyChoices = fmt.Errorf("the script allows more than %d initial states and outcomes; use smaller constants, or give the actions their arguments", maxChoices)

// Choice is an initial state or an outcome of a script's action, as a node of a tree.
type Choice struct {
	transition.Transition
	Parent int // the index of the previous choice, or -1 for an initial state

	IsExcluded bool // the script selects another outcome

	step     int  // of the script, from 1
	deviates bool // this choice or an earlier one does not meet an expectation
}

// Choices lists the nodes of that tree by depth.
type Choices []Choice

// Path returns the run that ends with choice i.
func (all Choices) Path(i int) (path transition.Path) {
	for ; all[i].Parent >= 0; i = all[i].Parent {
		path.Steps = append(path.Steps, all[i].Transition)
	}
	slices.Reverse(path.Steps)
	path.Start = all[i].After
	return path
}

// LastStep returns the end of Path(i): its last step, or only its initial state.
func (all Choices) LastStep(i int) transition.Path {
	if c := all[i]; c.Parent >= 0 {
		return transition.Path{Start: all[c.Parent].After, Steps: []transition.Transition{c.Transition}}
	}
	return transition.Path{Start: all[i].After}
}

type plainPlayer struct {
	sys     *transition.System
	stepper *transition.Stepper
	script  Script
	choices Choices
	latest  []int // the choices of the last action, starting with those that meet every expectation

	failed *Run[transition.State] // set once no choice follows the script; the others may still lead to a violation
}

// playPlain returns a run that meets the expectations, or else one that gets furthest. A TLA+ model must be labelled.
func playPlain(sys *transition.System, _ model.Values, sc Script) (*Run[transition.State], error) {
	p := &plainPlayer{sys: sys, stepper: sys.NewStepper(transition.Exact), script: sc}
	if err := p.start(); err != nil {
		return nil, err
	}
	for i, step := range sc.Steps {
		f := &Failure{Step: i + 1, Command: step.Command.String()}
		if step.Command.Name == "do" {
			if err := p.do(f, step.Command); err != nil {
				return nil, err
			}
		}
		p.expect(f, step.Expect)
	}
	if p.failed == nil {
		return p.run(p.latest[0], nil), nil
	}
	p.failed.Choices = p.choices
	return p.failed, nil
}

func (p *plainPlayer) start() error {
	err := p.stepper.Initial(func(st *transition.Step) {
		p.latest = append(p.latest, len(p.choices))
		p.choices = append(p.choices, Choice{Transition: transition.Transition{After: p.sys.State(st.State)}, Parent: -1})
		if len(p.choices) > maxChoices {
			p.stepper.Abandon()
		}
	})
	switch {
	case len(p.choices) > maxChoices:
		return errTooManyChoices
	case err == nil && p.choices == nil:
		return fmt.Errorf("%s has no initial state, so the script cannot start", p.sys.Name)
	}
	return err
}

// do follows every outcome of an action. If no run that meets the expectations can take it, the script fails with f.
func (p *plainPlayer) do(f *Failure, c Command) error {
	var next []int
	action, seen := actionOf(p.sys, c), map[transition.State]bool{}
	for _, i := range p.latest {
		from := p.choices[i]
		if seen[from.After] {
			continue
		}
		seen[from.After] = true
		steps, err := outcomes(p.sys, p.stepper, from.After, action)
		if failure, ok := errors.AsType[*transition.Failure](err); ok {
			failure.Path = new(p.choices.Path(i))
		}
		if err != nil {
			return err
		}
		for _, t := range steps {
			next = append(next, len(p.choices))
			p.choices = append(p.choices, Choice{Transition: t, Parent: i, step: f.Step, deviates: from.deviates})
		}
		if len(p.choices) > maxChoices {
			return errTooManyChoices
		}
	}
	if isRefused := next == nil || p.choices[next[0]].deviates; isRefused && p.failed == nil {
		var enabled []model.Action
		_ = p.stepper.Successors(p.choices[p.latest[0]].After.Ptr(), func(st *transition.Step) { // The list may end at an error of another action.
			enabled = append(enabled, st.Action)
		})
		f.Action, f.Reason = action, notEnabled(p.sys, enabled, action)
		p.failed = p.run(p.latest[0], f)
	}
	p.latest = next
	return nil
}

// outcomes returns the steps of an action from a state.
func outcomes(sys *transition.System, stepper *transition.Stepper, from transition.State, action string) (steps []transition.Transition, err error) {
	if sys.Source != nil {
		return outcomesInModule(sys, stepper, from, action)
	}
	var enabled []model.Action
	err = stepper.Successors(from.Ptr(), func(st *transition.Step) {
		enabled, steps = append(enabled, st.Action), append(steps, transition.Transition{Action: st.Action, After: sys.State(st.State)})
	})
	i := findAction(sys, enabled, action)
	// An overflow in another action does not affect the script.
	if fault, failed := errors.AsType[*transition.Error](err); failed && (i < 0 || !fault.Overflow) {
		return nil, err
	}
	return slices.DeleteFunc(steps, func(t transition.Transition) bool { return i < 0 || t.Action != enabled[i] }), nil
}

// expect marks the choices that do not meet some expectations. If none meets them, the script fails with f at the nearest one.
func (p *plainPlayer) expect(f *Failure, wants []Want) {
	if len(wants) == 0 || p.failed != nil {
		return
	}
	var meeting, others []int
	nearest := -1
	for _, i := range p.latest {
		if p.choices[i].deviates {
			others = append(others, i)
			continue
		}
		missed := misses(p.sys, p.choices[i].After, wants)
		if missed == nil {
			meeting = append(meeting, i)
			continue
		}
		if nearest < 0 || len(missed) < len(f.Misses) {
			nearest, f.Misses = i, missed
		}
		if p.choices[i].deviates, p.choices[i].IsExcluded = true, p.script.SelectsOutcomes; !p.script.SelectsOutcomes {
			others = append(others, i)
		}
	}
	if meeting == nil {
		p.failed = p.run(nearest, f)
	}
	p.latest = append(meeting, others...)
}

// run returns the run that ends with a choice.
func (p *plainPlayer) run(last int, f *Failure) *Run[transition.State] {
	run := &Run[transition.State]{Failure: f, Choices: p.choices}
	c := p.choices[last]
	for ; c.Parent >= 0; c = p.choices[c.Parent] {
		taken := Taken[transition.State]{Action: c.Action, After: c.After, Step: c.step}
		if note := p.script.Steps[c.step-1].Note; note != "" {
			taken.Words = []string{note}
		}
		run.Taken = append(run.Taken, taken)
	}
	slices.Reverse(run.Taken)
	run.Start = c.After
	return run
}
