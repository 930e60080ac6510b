package lesson

// This file compares an answer file with its exercise. The grader runs only the exercise's own file,
// with the steps and the offered constants of the answer, so no other key can affect a grade.

import (
	"maps"
	"reflect"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/model"
)

// admit reports whether the answer changes only what the exercise offers, and records the changed constants.
func (g *grader) admit() (bool, error) {
	if g.answer.Model != g.start.Model {
		g.say("The exercise requires the model %s. Restore that name in your answer file.", g.start.Model)
		return false, nil
	}
	exercise, err := g.resolve(g.start)
	if err != nil {
		return false, err
	}
	if err := g.readOffers(exercise); err != nil {
		return false, err
	}
	if g.hasBlanks() {
		return false, nil
	}
	answer, err := g.resolve(g.answer)
	if err != nil {
		return false, err
	}
	if err := warningsOnSettings(answer).Err(); err != nil {
		return false, err
	}
	if err := g.compareConstants(exercise, answer); err != nil {
		return false, err
	}
	if exercise.Mode != answer.Mode {
		g.say(`This exercise does not allow a change of the mode. Undo your change of the key "mode".`)
	}
	if !slices.Equal(exercise.Without, answer.Without) || !reflect.DeepEqual(exercise.Init, answer.Init) {
		g.say(`This exercise does not allow changes to the disabled actions (key "without") or the initial state (key "init").`)
	}
	g.compareSteps()
	return len(g.out.Says) == 0, nil
}

// resolve returns a resolved copy of a spec that checks the conditions of the exercise, and loads its model.
func (g *grader) resolve(spec *specfile.Spec) (*specfile.Spec, error) {
	spec = spec.Clone()
	g.exercise.ask(spec)
	t, err := load.Resolve(g.book.suite, spec)
	g.entry = t.Entry
	return spec, err
}

// prepare resolves the exercise's own file with the changed constants and the given steps.
func (g *grader) prepare() (err error) {
	spec := g.start.Clone()
	if g.exercise.Kind == Schedule {
		spec.Steps, spec.Clock = g.answer.Steps, g.answer.Clock
	}
	if err := g.book.suite.Override(spec, g.changes, func(name string) string { return name }); err != nil {
		return err
	}
	g.spec, err = g.resolve(spec)
	return err
}

// stated returns the constants that a file itself sets, by the names that the model gives them.
func (g *grader) stated(spec *specfile.Spec) map[string]string {
	spec = spec.Clone()
	_ = g.book.suite.Override(spec, nil, nil) // Resolving the spec has reported any error.
	_ = spec.Adopt(g.entry.Variants().Key())
	spec.ConvertSplits(g.entry.Original())
	return spec.Constants()
}

// values returns the value of every constant, in one spelling, for the constants of a resolved spec.
func (g *grader) values(set map[string]string) (map[string]string, error) {
	constants, err := g.entry.Constants(set)
	if err != nil {
		return nil, err
	}
	numbers, err := model.Resolve(constants, set)
	texts := map[string]string{}
	for _, c := range constants {
		texts[c.Name] = c.Text(numbers[c.Name])
	}
	return texts, err
}

// compareConstants records each offered constant that the resolved answer changes, and rejects any other change.
func (g *grader) compareConstants(exercise, answer *specfile.Spec) error {
	prescribed, stated := g.stated(g.start), g.stated(g.answer)
	g.prescribed, g.changes = prescribed, map[string]string{}
	was, err := g.values(exercise.Constants())
	if err != nil {
		return err
	}
	is, err := g.values(answer.Constants())
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(collect.Merged(prescribed, stated))) {
		_, isStated := stated[name]
		switch {
		case !isStated && g.mayOmit(name):
			g.omitted = append(g.omitted, name+"="+was[name])
		case !isStated:
			g.rejectChange(name, was[name])
		case was[name] == is[name]:
		case g.mayChange(name):
			g.changes[name] = is[name]
		default:
			g.rejectChange(name, was[name])
		}
	}
	return nil
}

// mayOmit reports whether a constant of the exercise applies to an answer that omits it. A script need not state
// its bounds on faults, because mc derives them from the steps. Any other omission could select another model.
func (g *grader) mayOmit(name string) bool {
	c := g.constants[name]
	limitsSteps := g.exercise.Kind == Schedule && c.Role == model.OfBounds && c.Min == 0
	return limitsSteps || slices.Contains(g.exercise.Added, name)
}

func (g *grader) rejectChange(name, required string) {
	if _, isPrescribed := g.prescribed[name]; isPrescribed {
		g.say("The exercise requires %s=%s. Restore that value in your answer file.", name, required)
	} else {
		g.say("The exercise does not allow a change of %s. Remove that constant from your answer file.", name)
	}
	if g.exercise.Kind == Setting && g.exercise.Offers != nil && len(g.out.Says) == 1 {
		g.say("You may change %s.", english.List(g.exercise.Offers, "or"))
	}
}

// compareSteps rejects an answer that lacks the given steps, or that has steps where it must only change constants.
func (g *grader) compareSteps() {
	if g.exercise.Kind == Setting && g.answer.Steps != nil {
		g.say(`Change only constants. Remove the key "steps" from your answer file.`)
	}
	for i, s := range g.start.Steps {
		if i >= len(g.answer.Steps) || g.answer.Steps[i].Command.String() != s.Command.String() {
			g.say("Step %d must be \"%s\". Do not change the steps that came with the exercise.", i+1, s.Command)
			return
		}
	}
}

// warningsOnSettings omits the warnings on steps, such as an ambiguous verb, which leave an answer valid.
func warningsOnSettings(spec *specfile.Spec) specfile.Problems {
	warnings := slices.Clone(spec.Warnings)
	for i := range spec.Steps {
		step := spec.Complain(specfile.StepPath(i+1), "").Place
		warnings = slices.DeleteFunc(warnings, func(w *specfile.Problem) bool { return w.Place == step })
	}
	return warnings
}
