package tla

import (
	"testing"

	"mc/model/transition"
)

func TestRemainingWork(t *testing.T) {
	for _, c := range []struct {
		name            string
		progress        transition.Progress
		previous        uint64 // the size of the previous level
		atLeast, atMost int64  // states
	}{
		{"slow growth", transition.Progress{States: 10_000, Frontier: 1100}, 1000, 10_000, 30_000},
		{"fast growth", transition.Progress{States: 10_000, Frontier: 8000}, 1600, 50_000, 200_000},
		{"long plateau", transition.Progress{States: 10_000, Frontier: 10}, 10, 10_000, 10_000},
		{"end", transition.Progress{States: 10_000, Frontier: 100}, 400, 100, 200},
		{"last level", transition.Progress{States: 10_000, Frontier: 8000, MaxLevels: 1}, 1600, 7999, 8000},
		{"two levels", transition.Progress{States: 10_000, Frontier: 4000, MaxLevels: 2}, 2000, 11_999, 12_000},
		{"near the limit on states", transition.Progress{States: 10_000, Frontier: 8000, MaxStates: 10_500}, 1600, 100, 100},
		{"beyond the limit on states", transition.Progress{States: 10_000, Frontier: 8000, MaxStates: 9000}, 1600, 0, 0},
		{"distant limits", transition.Progress{States: 10_000, Frontier: 8000, MaxStates: 1 << 60, MaxLevels: 1 << 30}, 1600, 50_000, 200_000},
		{"no previous level", transition.Progress{States: 10_000, Frontier: 8000, MaxLevels: 1}, 0, 7999, 8000},
	} {
		r := &recoder{history: history{perState: 1, frontier: c.previous}}
		if got := r.remaining(c.progress); got < c.atLeast || got > c.atMost {
			t.Errorf("%s: got %d, want %d to %d", c.name, got, c.atLeast, c.atMost)
		}
	}
}
