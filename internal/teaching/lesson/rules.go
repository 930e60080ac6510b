package lesson

// This file applies the constants of today's exercise to an answer.

import (
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/model"
)

// resolve loads the model of the answer. If the answer omits restrictions of the exercise, they apply anyway.
func (g *grader) resolve() error {
	completed := g.spec.Clone()
	if err := g.load(); err != nil {
		return err
	}
	for _, c := range g.constants {
		required, isRequired := g.start.Set[c.Name]
		if _, isGiven := g.given[c.Name]; isRequired && !isGiven && g.mayOmit(c) {
			completed.Set = collect.Merged(completed.Set, map[string]string{c.Name: required})
			g.omitted = append(g.omitted, c.Name+"="+required)
		}
	}
	if g.omitted == nil {
		return nil
	}
	g.spec = completed
	return g.load()
}

// mayOmit reports whether an answer may omit a constant of the exercise. A script need not state
// its bounds on faults, because mc derives them from the steps. Any other omission would select another model.
func (g *grader) mayOmit(c model.Constant) bool {
	limitsSteps := g.exercise.Kind == Schedule && c.Role == model.OfBounds && c.Min == 0
	return limitsSteps || slices.Contains(g.exercise.Added, c.Name)
}

// load resolves the answer, and gives the start the model's own key for variants.
func (g *grader) load() error {
	g.given = collect.Merged(g.spec.Set) // Resolving adds the constants that a script needs.
	t, err := load.Resolve(g.book.suite, g.spec)
	if err != nil {
		return err
	}
	g.entry = t.Entry
	if err := warningsOnSettings(g.spec).Err(); err != nil {
		return err
	}
	if v := g.spec.Variant; v.Constant != "" {
		g.given[v.Constant] = v.Value
	}
	if err := g.start.Adopt(g.entry.Variants().Key()).Err(); err != nil {
		return err
	}
	g.constants, err = g.entry.Constants(g.spec.Constants())
	return err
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
