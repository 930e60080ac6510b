package explorer

import "testing"

func TestStateCostWaitsForReportedWork(t *testing.T) {
	c := stateCost{perState: guessedStateWork}
	for _, step := range []struct{ work, states, want uint64 }{
		{0, 10, guessedStateWork}, // The model has not reported yet.
		{30_000, 290, 100},
		{1 << 20, 2, 1 << 19},
		{0, 1000, 1},
	} {
		if c.add(step.work, step.states); c.perState != step.want {
			t.Errorf("after %+v, a state costs %d", step, c.perState)
		}
	}
}
