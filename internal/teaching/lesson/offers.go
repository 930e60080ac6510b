package lesson

// This file applies the keys offers and requires of an exercise.

import (
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/model"
	"mc/model/schedule"
)

// offersAction reports whether an answer with steps may take an action.
func (e *Exercise) offersAction(name string) bool {
	return e.Offers == nil || slices.Contains(e.Offers, name)
}

// Without returns the actions that the explorer and the hints must not take in an exercise:
// those that the spec disables, and those that the constants enable but the exercise does not offer.
func (e *Exercise) Without(entry *registry.Entry, set map[string]string, disabled []string) ([]string, error) {
	if e.Kind != Schedule {
		return disabled, nil
	}
	vocabulary, err := entry.Vocabulary(set)
	if err != nil {
		return nil, err
	}
	without := slices.Clone(disabled)
	for _, rule := range vocabulary.Rules {
		if !rule.Absent && !e.offersAction(rule.Name) {
			without = append(without, rule.Name)
		}
	}
	return without, nil
}

// readOffers reads the constants of the resolved exercise, and the bounds of the actions that it offers.
func (g *grader) readOffers(exercise *specfile.Spec) error {
	constants, err := g.entry.Constants(exercise.Constants())
	if err != nil {
		return err
	}
	g.constants = map[string]model.Constant{}
	for _, c := range constants {
		g.constants[c.Name] = c
	}
	known := slices.Sorted(maps.Keys(g.constants))
	if g.exercise.Kind == Schedule {
		vocabulary, err := g.entry.Vocabulary(exercise.Constants())
		if err != nil {
			return err
		}
		known = vocabulary.RuleNames()
		script := schedule.Script{Steps: slices.Clone(g.start.Steps)}
		for _, action := range known {
			if g.exercise.offersAction(action) {
				script.Steps = append(script.Steps, stepFor(action))
			}
		}
		g.offeredBounds = g.entry.ScriptDefaults(script)
	}
	for _, name := range slices.Concat(g.exercise.Offers, g.exercise.Requires) {
		if !slices.Contains(known, name) {
			return fmt.Errorf("the lesson file of %s lists the unknown name %q%s", g.start.Name, name, model.DidYouMean(name, known))
		}
	}
	return nil
}

// stepFor returns the step that takes an action of the model.
func stepFor(action string) schedule.Step {
	return schedule.Step{Command: schedule.Command{Name: "do", Args: []schedule.Arg{{Values: []string{action}}}}}
}

// mayChange reports whether an answer may give a constant another value. An answer with steps
// may only bound the offered actions, where the exercise has no bound of its own.
func (g *grader) mayChange(name string) bool {
	c := g.constants[name]
	switch {
	case g.exercise.Kind != Setting:
		_, isPrescribed := g.prescribed[name]
		bound, isBound := g.offeredBounds[name]
		return isBound && bound != "0" && c.Role == model.OfBounds && !isPrescribed
	case g.exercise.Offers == nil:
		return !isNumber(c)
	}
	return slices.Contains(g.exercise.Offers, name)
}

func isNumber(c model.Constant) bool { return !c.Switch && c.Choices == nil }

// takesOtherAction rejects an answer whose played steps take an action that the exercise does not offer.
func (g *grader) takesOtherAction(played *report.Script) bool {
	first := 0
	for i, step := range played.Outline.Steps {
		for _, event := range played.Trace.Steps[first:step.Actions] {
			if !g.exercise.offersAction(event.Rule) {
				g.say("Step %d (%s) takes the action %s, which the exercise does not allow. Remove that step.", i+1, g.spec.Steps[i].Command, event.Rule)
				return true
			}
		}
		first = step.Actions
	}
	return false
}

// lacksRequiredAction rejects an answer that reaches the goal before it has taken each required action.
func (g *grader) lacksRequiredAction() bool {
	trace := g.played.Script.Trace
	if goal := g.goal(); goal != nil {
		trace = goal.Trace
	}
	taken := map[string]bool{}
	for _, event := range trace.Steps {
		taken[event.Rule] = true
	}
	for _, action := range g.exercise.Requires {
		if !taken[action] {
			g.say("Your steps reach the goal without the action %s, which the exercise requires.", action)
			return true
		}
	}
	return false
}
