package testgen

import (
	"cmp"
	"context"
	"math/rand/v2"

	"mc/model/transition"
)

// Walks describes random behaviors. A step chooses one of the enabled actions, and then one of its
// transitions. Equal Walks give equal behaviors.
type Walks struct {
	Count, Depth int
	Seed         uint64
	Memory       uint64 // zero means no limit
}

// Run visits the behaviors until visit returns false. If a limit ends it, the error is
// transition.ErrMemory or that of the context.
func (w Walks) Run(ctx context.Context, m *Model, visit func(*Behavior) bool) error {
	defer m.limitEvaluation(ctx, w.Memory)()
	var initial []transition.State
	var path Behavior
	within := func(step *transition.Step) bool {
		if ctx.Err() != nil || m.exceeds((len(initial)+len(path.Steps))*m.stateBytes(), w.Memory) {
			m.stepper.Abandon()
		}
		return step.Within()
	}
	err := m.stepper.Initial(func(step *transition.Step) {
		if within(step) {
			initial = append(initial, m.State(step.State))
		}
	})
	if err == nil && len(initial) == 0 {
		return ErrNoInitialState
	}
	random := rand.New(rand.NewPCG(w.Seed, 0))
	for i := 0; i < w.Count && err == nil; i++ {
		path.Start, path.Steps = initial[random.IntN(len(initial))], path.Steps[:0]
		for enabled := true; enabled && err == nil && len(path.Steps) < w.Depth; {
			var step transition.Transition
			if step, enabled, err = m.randomStep(path.Last(), random, within); enabled {
				path.Steps = append(path.Steps, step)
			}
		}
		if err == nil && !visit(&path) {
			break
		}
	}
	return cmp.Or(limitOf(ctx, err), err)
}

// randomStep keeps one random transition of each action name, and returns one of these.
func (m *Model) randomStep(from transition.State, random *rand.Rand, within func(*transition.Step) bool) (_ transition.Transition, enabled bool, _ error) {
	type sample struct {
		step transition.Transition
		of   int
	}
	var samples []*sample
	byName := map[string]*sample{}
	err := m.stepper.Successors(from.Ptr(), func(step *transition.Step) {
		if !within(step) {
			return
		}
		name := m.ActionName(step.Action)
		if byName[name] == nil {
			byName[name] = &sample{}
			samples = append(samples, byName[name])
		}
		s := byName[name]
		s.of++
		if random.IntN(s.of) == 0 {
			s.step = transition.Transition{Action: step.Action, After: m.State(step.State)}
		}
	})
	if err != nil || len(samples) == 0 {
		return transition.Transition{}, false, err
	}
	return samples[random.IntN(len(samples))].step, true, nil
}
