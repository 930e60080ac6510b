package web

// This file makes the films of a lesson's scenes and exercises.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/teaching/coach"
	"mc/internal/teaching/lesson"
	"mc/model"
	"mc/model/schedule"
	"mc/traces"
	"mc/traces/explanation"
)

// shownFields returns the fields that a lesson adds to the picture, with their labels.
func shownFields(l *lesson.Lesson) map[string]string {
	show := map[string]string{}
	for _, f := range l.Show {
		if f.Lane == "" && f.Name != "fenced" { // The picture already has the controller's main fields and sets.
			show[f.Name] = f.Label
		}
	}
	return show
}

// sceneFilm draws the trace of a scene up to the scene's last step.
func (e *Engine) sceneFilm(book *lesson.Book, l *lesson.Lesson, part *lesson.Part, steps []string) (*film, error) {
	if part.Run == "" {
		return nil, nil
	}
	f, err := book.Run(part.Run)
	if err != nil {
		return nil, err
	}
	against := lesson.Rules{}
	if part.Against != nil {
		against = *part.Against
	}
	out := &film{Labels: f.Labels, Steps: steps[:part.Until], Sides: sidesOf(f, part.Comparison, shownFields(l))}
	if part.Comparison != nil {
		out.Marks = explanation.Compare(part.Comparison).Marks
	} else if out.Marks, err = e.sceneMarks(part.Run, f, steps); err != nil {
		return nil, err
	}
	for i := range out.Sides {
		side := &out.Sides[i]
		side.Frames = side.Frames[:part.Until+1]
		switch {
		case len(against.Labels) > i:
			if side.Title = against.Labels[i]; against.As != "" {
				side.Subtitle = explanation.Side(part.Comparison, i) // "Compare versions" has this name.
			}
		case part.Comparison != nil:
			side.Title = "with " + part.Comparison.Label(i)
		}
	}
	out.Place, out.Other, err = e.sandbox(Place{Spec: part.Run}, against.As, against.Set)
	return out, err
}

// sceneMarks returns the marks of a scene's trace. If the trace violates a weaker form of a guarantee,
// they show the first violation of the guarantee itself, which is where the picture labels a record as lost.
func (e *Engine) sceneMarks(spec string, f *traces.File, steps []string) (map[int][]string, error) {
	p, err := e.at(Place{Spec: spec})
	if err != nil {
		return nil, err
	}
	if main := p.guaranteeOf(f.Property.Name).Property; main != "" && main != f.Property.Name {
		first, err := e.counterexample(p, Question{Steps: steps, Properties: []string{main}})
		if err != nil {
			return nil, err
		}
		if first != nil && len(first.Steps) < len(f.Steps) {
			f = first
		}
	}
	return marksOf(explanation.OfTrace(f)), nil
}

// exerciseFilm draws the steps that come with an exercise, and lists its blanks.
func (e *Engine) exerciseFilm(l *lesson.Lesson, exercise *lesson.Exercise, x *lessonExercise) error {
	spec, err := specfile.Parse("exercise.yaml", []byte(x.Start))
	if err != nil {
		return err
	}
	given, firstBlank := maps.Clone(spec.Set), -1
	for i := range spec.Steps {
		for _, want := range spec.Steps[i].Expect {
			if slices.Contains(want.Values, "__") {
				x.Blanks = append(x.Blanks, fmt.Sprintf("%s after step %d", want.Name(), i+1))
			}
		}
		if spec.Steps[i].Expect = nil; firstBlank < 0 && x.Blanks != nil {
			firstBlank = i
		}
	}
	t, err := load.Resolve(e.suite, spec)
	if err != nil {
		return err
	}
	place := Place{Model: spec.Model, Set: maps.Clone(spec.Constants()), Without: spec.Without, Init: spec.Init}
	if spec.Script() != nil {
		if place.Set, err = coach.ExerciseConstants(e.suite, t.Entry, spec, given); err != nil {
			return err
		}
	}
	if place.Without, err = exercise.Without(t.Entry, place.Set, spec.Without); err != nil {
		return err
	}
	p, err := e.at(place)
	if err != nil {
		return err
	}
	run := func(steps int) (*traces.File, error) {
		if steps == 0 {
			f, _, err := p.record(e, nil)
			return f, err
		}
		script := schedule.Script{Init: spec.Init, Steps: spec.Script().Steps[:steps]}
		out, err := t.Entry.Play(registry.Job{Set: place.Set, Without: place.Without}, script)
		if err != nil {
			return nil, err
		}
		if out.Script == nil || out.Script.Trace == nil || out.Properties[0].Verdict != model.Holds {
			return nil, fmt.Errorf("the steps of the exercise %q cannot be played", x.Title)
		}
		return out.Script.Trace, nil
	}
	f, err := run(len(spec.Steps))
	if err != nil {
		return err
	}
	steps, err := p.course(f)
	x.Film = &film{Place: place, Labels: f.Labels, Steps: append([]string{}, steps...), Sides: sidesOf(f, nil, shownFields(l))}
	if err != nil || firstBlank < 0 {
		return err
	}
	if f, err = run(firstBlank); err == nil {
		x.Shown = len(f.Steps)
	}
	return err
}

// settingFilm draws the counterexample that the answer to a setting exercise must prevent.
// It keeps the picture of the initial state if the exercise starts without a counterexample.
func (e *Engine) settingFilm(l *lesson.Lesson, x *lessonExercise) error {
	spec, err := specfile.Parse("exercise.yaml", []byte(x.Start))
	if err != nil {
		return err
	}
	t, err := load.Resolve(e.suite, spec)
	if err != nil {
		return err
	}
	t.Job.Options.Workers, t.Job.Options.StopAtFirst = 1, true // Every export must have the same trace.
	out, err := t.Entry.Check(context.Background(), t.Job)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Violated && p.Trace != nil })
	if i < 0 {
		return nil
	}
	p, err := e.at(x.Film.Place)
	if err != nil {
		return err
	}
	f := out.Properties[i].Trace
	x.Film.Labels, x.Film.Sides = f.Labels, sidesOf(f, nil, shownFields(l))
	x.Film.Steps, err = p.course(f)
	return err
}
