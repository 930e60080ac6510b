package lesson

// This file helps with an answer whose steps are valid but do not solve the exercise.
// The grader checks each proposed answer before the advice mentions it.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/internal/teaching/coach"
	"mc/model"
	"mc/model/schedule"
)

// advise adds the unnecessary steps or the distance to the goal to the grade.
func (g *grader) advise(ctx context.Context) error {
	if g.out.Right {
		g.out.Progress = coach.AtGoal()
		return nil
	}
	goal := g.goal()
	if goal == nil {
		return nil
	}
	g.out.Progress, _ = g.progress(ctx, goal.Name) // The grade stands even if the model cannot be searched.
	if steps := g.unnecessary(ctx, goal); steps != nil {
		g.say("These steps are unnecessary: %s.", strings.Join(steps, ", "))
	} else if g.out.Progress != nil {
		if g.reachesGoal {
			g.out.Says = nil // The advice also says that the answer is too long.
		}
		g.say("%s", g.out.Progress.Text)
	}
	return ctx.Err()
}

// goal returns the result of the last property that an answer must violate or reach, or nil if there is none.
func (g *grader) goal() *report.Property {
	for i, m := range slices.Backward(g.exercise.Musts) {
		if !m.Optional && m.Under == nil && (m.Is == model.Violated || m.Is == model.Reached) {
			return g.property(g.played, i)
		}
	}
	return nil
}

// withSteps grades the answer file with other steps. It returns nil unless they reach the goal, at any length.
func (g *grader) withSteps(ctx context.Context, steps []schedule.Step) *grader {
	other := *g
	other.answer, other.out, other.played, other.reachesGoal = g.answer.Clone(), Grade{}, nil, false
	other.answer.Steps = steps
	if err := other.run(ctx); err == nil && other.reachesGoal {
		return &other
	}
	return nil
}

// progress searches from the end of the answer, with the faults that the explorer offers and those that the answer uses.
func (g *grader) progress(ctx context.Context, goal string) (*coach.Advice, error) {
	set, err := coach.ExerciseConstants(g.book.suite, g.entry, g.spec, collect.Merged(g.prescribed, g.changes))
	if err != nil {
		return nil, err
	}
	without, err := g.exercise.Without(g.entry, set, g.spec.Without)
	if err != nil {
		return nil, err
	}
	out, err := g.entry.Play(registry.Job{Set: set, Without: without}, g.script())
	if err != nil || out.Verdict != model.Holds {
		return nil, err
	}
	session, err := g.entry.Begin(set, without)
	if err != nil {
		return nil, err
	}
	actions, err := session.Course(out.Script.Trace)
	if err != nil {
		return nil, err
	}
	task := coach.Task{Session: session, Goal: goal, Given: g.actionsBefore(len(g.start.Steps)), MaxSteps: g.exercise.Most, Labels: out.Script.Trace.Labels}
	task.Scope = "the actions that the explorer offers" // An answer file may also use others, such as a controlled shutdown.
	if g.reachesGoal {
		task.TooLong = g.tooLong()
	}
	task.Accepts = func(trace []string) bool {
		steps := slices.Clone(g.answer.Steps[:len(g.start.Steps)])
		for _, action := range trace[task.Given:] {
			steps = append(steps, stepFor(action))
		}
		return g.withSteps(ctx, steps) != nil
	}
	return task.Advise(ctx, actions)
}

// actionsBefore returns the length of the trace before the step of the answer file with index i.
func (g *grader) actionsBefore(i int) int {
	if i == 0 {
		return 0
	}
	return g.played.Script.Outline.Steps[i-1].Actions
}

// maxRemovals limits the shorter answers that the grader tries.
const maxRemovals = 40

// unnecessary describes the steps without which a long answer is correct. It returns nil if it finds no such steps.
func (g *grader) unnecessary(ctx context.Context, goal *report.Property) (names []string) {
	if !g.reachesGoal {
		return nil
	}
	var removed []int
	isRight := false
	for _, candidate := range g.removals(goal) {
		var kept []schedule.Step
		for i, step := range g.answer.Steps {
			if !slices.Contains(removed, i) && !slices.Contains(candidate, i) {
				kept = append(kept, step)
			}
		}
		if shorter := g.withSteps(ctx, kept); shorter != nil {
			removed, isRight = append(removed, candidate...), shorter.out.Right
		}
	}
	if !isRight {
		return nil
	}
	slices.Sort(removed)
	for _, i := range slices.Compact(removed) {
		for n := g.actionsBefore(i); n < g.actionsBefore(i+1); n++ {
			names = append(names, fmt.Sprintf("%d (%s)", n+1, g.played.Script.Trace.Steps[n].Title))
		}
	}
	return names
}

// removals returns sets of the student's steps, by their index in the file: the steps after the goal,
// those on which the goal does not depend, and then each earlier step alone.
func (g *grader) removals(goal *report.Property) [][]int {
	var late, unrelated []int
	var single [][]int
	for i := len(g.spec.Steps) - 1; i >= len(g.start.Steps); i-- {
		n := g.actionsBefore(i)
		if n >= len(goal.Trace.Steps) {
			late = append(late, i)
			continue
		}
		if goal.Trace.Steps[n].Aside {
			unrelated = append(unrelated, i)
		}
		single = append(single, []int{i})
	}
	return append([][]int{late, unrelated}, single[:min(len(single), maxRemovals)]...)
}
