package lesson

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/check/load"
	"mc/internal/report"
	"mc/model"
)

// setting explores the model under the reader's constants.
func (g *grader) setting(ctx context.Context) error {
	changed, ok := g.changed()
	if !ok {
		return nil
	}
	out, err := g.entry.Check(ctx, g.job())
	if err != nil {
		return err
	}
	for _, i := range g.conditions(out) {
		m, p := g.exercise.Musts[i], g.property(out, i)
		if p.Verdict == m.Is {
			continue
		}
		if p.Verdict == model.Violated {
			return g.stillBroken(ctx, p, m.Hint)
		}
		if p.Verdict == model.Inconclusive {
			g.say("With %s, the search stopped at a limit, so mc cannot accept the answer. %s", changed, m.Hint)
		} else {
			g.say("With %s, your answer does not reach the goal of the exercise. %s", changed, m.Hint)
		}
		return nil
	}
	g.out.Right = true
	g.say("With %s, the check passes. mc explored all %d reachable states.", changed, out.States.Distinct)
	return nil
}

// changed lists the constants that the answer changes, and reports whether the exercise allows their number.
func (g *grader) changed() (names string, ok bool) {
	var list []string
	for _, name := range slices.Sorted(maps.Keys(g.changes)) {
		list = append(list, name+"="+g.changes[name])
	}
	names = strings.Join(list, ", ")
	switch {
	case len(list) == 0:
		g.say("Your answer does not change any constant yet. Give a constant another value.")
	case g.exercise.Most > 0 && len(list) > g.exercise.Most:
		g.say("You changed %d constants (%s), but the exercise allows you to change at most %d.", len(list), names, g.exercise.Most)
	}
	return names, len(g.out.Says) == 0
}

// stillBroken says what became of the schedule that the task is about.
func (g *grader) stillBroken(ctx context.Context, p *report.Property, hint string) error {
	before := g.start.Clone()
	before.Check = []string{p.Name}
	t, err := load.Resolve(g.book.suite, before)
	if err != nil {
		return err
	}
	out, err := t.Entry.Check(ctx, t.Job)
	if err != nil || out.Properties[0].Trace == nil {
		return err
	}
	rules := &Rules{Set: g.changes}
	c, err := rules.cure().Compare(g.book.suite.Models, out.Properties[0].Trace)
	if err != nil {
		return err
	}
	outcome := fmt.Sprintf("With %s, %s is still violated.%s", c.Label(1), g.phrase(p), witness(p.Witness))
	switch {
	case c.Parting < 0:
		g.say("%s The change has no effect on the shortest counterexample. %s", outcome, hint)
	case c.Broken[1]:
		g.say("%s The counterexample changes from step %d onward. %s", outcome, c.Parting, hint)
	default:
		g.say("%s The change blocks the original counterexample at step %d, but another counterexample of %d steps exists. %s",
			outcome, c.Parting, len(p.Trace.Steps), hint)
	}
	return nil
}
