package report

import (
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/traces"
)

func TestCountedWords(t *testing.T) {
	trace := &traces.File{}
	for want, p := range map[string]Property{
		"violated in 2 of 16 states":                           {Trace: trace, Breaks: &explorer.ViolationCount{Found: 2, Of: 16}},
		"reached in 1 of 1 state":                              {Trace: trace, Kind: model.Reachable, Breaks: &explorer.ViolationCount{Found: 1, Of: 1}},
		"violated by 3 of 90 steps":                            {Trace: trace, Kind: model.Step, Breaks: &explorer.ViolationCount{Found: 3, Of: 90, Steps: true}},
		"violated in 2 of 5 orbits (sets of symmetric states)": {Trace: trace, Breaks: &explorer.ViolationCount{Found: 2, Of: 5, Orbits: true}},
		"violated by 3 of 9 steps (up to symmetry)":            {Trace: trace, Breaks: &explorer.ViolationCount{Found: 3, Of: 9, Steps: true, Orbits: true}},
		"violated in 0 of 16 states, and by 1 step leaving the state constraint": {Trace: trace,
			Breaks: &explorer.ViolationCount{Of: 16, Astray: 1}},
		"not counted: found beyond the last completed depth": {Trace: trace, Breaks: &explorer.ViolationCount{Of: 16}},
		"": {Breaks: &explorer.ViolationCount{Of: 16}},
	} {
		if got := p.counted(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
