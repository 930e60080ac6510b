package model_test

import (
	"fmt"

	"mc/model"
	"mc/model/modeltest"
)

// Two processes each increment a counter, but read and write it in separate steps.
// A search finds the trace that loses an update.
func Example() {
	type state struct {
		Counter       uint8
		Local         [2]uint8
		HasRead, Done [2]bool
	}
	process := []model.Param{{Name: "process", Values: model.Range(0, 1)}}
	noLostUpdate := model.Invariant("no-lost-update", "Both increments count.", func(s *state) error {
		if s.Done[0] && s.Done[1] && s.Counter != 2 {
			return fmt.Errorf("the counter is %d after two increments", s.Counter)
		}
		return nil
	})
	m := &model.Model[state]{
		Name: "counter",
		Init: func(add func(state)) { add(state{}) },
		Rules: []model.Rule[state]{{
			Name: "Read", Doc: "A process reads the counter.", Params: process,
			Expand: func(s *state, out *model.Steps[state]) {
				for p := range uint8(2) {
					if !s.HasRead[p] {
						next := out.Step(p)
						next.Local[p], next.HasRead[p] = s.Counter, true
					}
				}
			},
		}, {
			Name: "Write", Doc: "A process writes the incremented value.", Params: process,
			Expand: func(s *state, out *model.Steps[state]) {
				for p := range uint8(2) {
					if s.HasRead[p] && !s.Done[p] {
						next := out.Step(p)
						next.Counter, next.Done[p] = s.Local[p]+1, true
					}
				}
			},
		}},
		Properties: []model.Property[state]{noLostUpdate},
	}

	// In a test, mctest.Check(t, m) checks every property and prints the counterexample.
	path := modeltest.Search(m, func(s *state) bool { return noLostUpdate.State(s) != nil })
	for _, step := range path.Steps {
		fmt.Println(m.Text(step.Action))
	}
	last := path.Last()
	fmt.Println(noLostUpdate.State(&last))
	// Output:
	// Read 0
	// Read 1
	// Write 0
	// Write 1
	// the counter is 1 after two increments
}
