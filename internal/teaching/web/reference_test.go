package web_test

// This file has a simple search of the Kafka model, with which tests compare the coach and the grader.

import (
	"math/rand/v2"
	"slices"
	"testing"

	invariants "mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka"
)

type reference struct {
	model *model.Model[kafka.State]
	goal  *model.Property[kafka.State]
}

func newReference(t *testing.T, constants map[string]string, goal string) *reference {
	t.Helper()
	m, _, err := invariants.Template.Build(constants)
	if err != nil {
		t.Fatal(err)
	}
	property, ok := m.Property(goal)
	if !ok {
		t.Fatalf("the model has no property %s", goal)
	}
	return &reference{m, property}
}

// position is a state with the steps that lead to it.
type position struct {
	state  kafka.State
	steps  []string
	isGoal bool
}

func (r *reference) successors(from *position) (all []*position) {
	state := from.state
	r.model.Expand(&state, model.NewSteps(func(a model.Action, s *kafka.State) {
		isGoal, _ := r.goal.DecidedIn(s)
		all = append(all, &position{*s, append(slices.Clip(from.steps), r.model.Text(a)), from.isGoal || isGoal})
	}))
	return all
}

// after returns the position after the steps, or nil if one of them is not enabled.
func (r *reference) after(steps []string) (p *position) {
	r.model.Init(func(s kafka.State) { p = &position{state: s} })
	for n, step := range steps {
		next := r.successors(p)
		i := slices.IndexFunc(next, func(q *position) bool { return q.steps[n] == step })
		if i < 0 {
			return nil
		}
		p = next[i]
	}
	return p
}

// wander adds up to n random steps.
func (r *reference) wander(random *rand.Rand, steps []string, n int) []string {
	p := r.after(steps)
	for range n {
		if next := r.successors(p); len(next) > 0 {
			p = next[random.IntN(len(next))]
		}
	}
	return p.steps
}

// solutions returns up to count continuations that end at the goal and have at most maxSteps steps, the shortest first.
func (r *reference) solutions(steps []string, maxSteps, count int) (found [][]string) {
	seen := map[kafka.State]bool{}
	for queue := []*position{r.after(steps)}; len(queue) > 0 && len(found) < count; queue = queue[1:] {
		switch p := queue[0]; {
		case p.isGoal && len(p.steps) <= maxSteps:
			found = append(found, p.steps)
		case len(p.steps) < maxSteps:
			for _, next := range r.successors(p) {
				if next.isGoal || len(next.steps) < maxSteps && !seen[next.state] {
					seen[next.state], queue = true, append(queue, next)
				}
			}
		}
	}
	return found
}
