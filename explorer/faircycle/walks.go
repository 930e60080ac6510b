package faircycle

// This file chooses the states of the model itself that the audit checks.

import (
	"iter"
	"math/rand/v2"

	"mc/model"
	"mc/model/transition"
)

const walkLength = 50

// faultWeights make some walks take their faults far apart, and others in quick succession.
var faultWeights = []float64{0.1, 0.3, 1, 3}

// walkCount returns the number of walks that take a small share of the time of a search with the given number of states.
func walkCount(searched uint64) int { return int(min(60+searched/2_000, 200)) }

// walks yields the states of random walks. Every call yields the same states.
//
// Each walk gives each action its own weight, so that some participants are slow. It leaves out the steps
// to a state that it has visited, because those would fill it with the cycles of an idle system.
func walks(m *transition.System, count int) iter.Seq[transition.Ptr] {
	return func(yield func(transition.Ptr) bool) {
		random, stepper := rand.New(rand.NewPCG(101, 966)), m.NewStepper(transition.Exact)
		weights, visited := map[model.Action]float64{}, map[string]bool{}
		current, chosen := m.New(), m.New()
		var total, faultWeight float64
		choose := func(step *transition.Step) {
			if visited[string(m.Bytes(step.State))] {
				return
			}
			if weights[step.Action] == 0 {
				weights[step.Action] = 0.01 + random.Float64()*random.Float64()
			}
			weight := weights[step.Action]
			if m.Rules[step.Action.Rule].Fault {
				weight *= faultWeight
			}
			if total += weight; random.Float64()*total < weight {
				m.Copy(chosen, step.State)
			}
		}
		for walk := range count {
			clear(weights)
			clear(visited)
			total, faultWeight = 0, faultWeights[walk%len(faultWeights)]
			err := stepper.Initial(choose)
			for i := 0; i < walkLength && total > 0 && err == nil; i++ {
				m.Copy(current, chosen)
				visited[string(m.Bytes(current))], total = true, 0
				if !yield(current) {
					return
				}
				err = stepper.Successors(current, choose)
			}
			if err != nil {
				panic(err) // The audit fails, and the ordinary search reports the error.
			}
		}
	}
}
