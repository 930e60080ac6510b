package check

import (
	"slices"
	"strings"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report/judge"
)

func TestLimitOnWorkLeavesLivenessIncomplete(t *testing.T) {
	check := []string{"offline-heals"}
	mode := load.Request{Question: &modes.Question{Mode: "epoch", Values: map[string]int{"replicas": 2}},
		Overrides: load.Overrides{Check: check, Set: []string{"state_reduction=off", "records=1"}}}
	release := load.Request{Overrides: load.Overrides{Check: check, Release: "4.1", Set: []string{"replicas=2"}}}
	for name, c := range map[string]struct {
		request load.Request
		limits  explorer.Options
		steps   uint64
		want    judge.Code
	}{
		"enough work":      {mode, explorer.Options{}, 10_000_000, judge.OK},
		"too little work":  {mode, explorer.Options{}, 1_000, judge.Inconclusive},
		"a timeout":        {mode, explorer.Options{Timeout: time.Hour}, 1_000, judge.OK},
		"a state limit":    {mode, explorer.Options{MaxStates: 1_000_000}, 1_000, judge.OK},
		"a short widening": {release, explorer.Options{}, 500_000, judge.Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			c.request.Search = c.limits
			p := planOf(t, c.request, false)
			catalog := *p.requested.Liveness.Catalog
			catalog.Liveness.Work = []modes.LivenessWork{{Steps: c.steps, StepsPerState: 5}}
			p.requested.Liveness.Catalog, p.requested.Widen = &catalog, load.BareModel
			r := reportOf(t, p)
			saysHowToContinue := slices.ContainsFunc(r.Notes, func(note string) bool { return strings.Contains(note, "timeout 10m") })
			if r.Code != c.want || saysHowToContinue != (c.want == judge.Inconclusive) {
				t.Errorf("exit code %d with the notes %q, want %d", r.Code, r.Notes, c.want)
			}
		})
	}
}
