package explorer_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
	"mc/model/transition"
)

func TestNarrowLevelsChangeNothing(t *testing.T) {
	testtier.Long(t)
	for seed := range testtier.Pick[uint64](40, 1000) {
		m := randomInterpreted(seed, 150)
		for variant := range 4 {
			var results [2]any
			for i := range results {
				opt := m.options(1)
				switch variant {
				case 1:
					opt.StopAtFirst = false
				case 2:
					opt.MaxDepth = 2 + int(seed%4)
				case 3:
					opt = m.inDirectory(runstest.NewMemory(), 2, false)
				}
				if i == 1 {
					opt = opt.WithNarrowLevels()
				}
				end, r, err := m.search(opt)
				if err != nil {
					t.Fatal(err)
				}
				results[i] = []any{end, explorer.Result[transition.State]{Verdict: r.Verdict, States: r.States, Actions: r.Actions, Cut: r.Cut, OutDegree: r.OutDegree}}
			}
			if diff := cmp.Diff(results[0], results[1]); diff != "" {
				t.Fatalf("%+v, variant %d: %s", m, variant, diff)
			}
		}
	}
}
