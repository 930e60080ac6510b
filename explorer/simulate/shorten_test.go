package simulate_test

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"mc/explorer/simulate"
)

func TestWalkIsShortenedAfterTimeout(t *testing.T) {
	// Only the last edge leads to the violation, so a walk first loops.
	m := graph([]edge{{0, 0, 0}, {1, 0, 0}, {0, 1, 2}}, 2, []uint8{2}, nil)
	synctest.Test(t, func(t *testing.T) {
		o := simulate.Options{Walks: math.MaxInt64, Timeout: time.Minute, KeepGoing: true, Check: []string{"good"},
			Weights: map[string]int{"R0": 50}, Progress: func(_, _ uint64) { time.Sleep(2 * time.Minute) }}
		r, err := simulate.Walk(t.Context(), m, o)
		if err != nil || !r.Cut {
			t.Fatalf("got %+v and the error %v", r, err)
		}
		if p := r.Properties[0]; len(p.Path.Steps) <= 2 || len(p.Short.Steps) > 2 {
			t.Errorf("the walk of %d steps was shortened to %d", len(p.Path.Steps), len(p.Short.Steps))
		}
	})
}
