package check

import (
	"slices"
	"strings"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/judge"
)

func TestLimitOnWorkLeavesLivenessIncomplete(t *testing.T) {
	check := []string{"offline-heals"}
	mode := load.Request{Question: &modes.Question{Mode: "epoch", Values: map[string]int{"replicas": 2}},
		Overrides: load.Overrides{Check: check, Set: []string{"state_reduction=off", "records=1"}}}
	release := load.Request{Overrides: load.Overrides{Check: check, Release: "4.1", Set: []string{"replicas=2"}}}
	mixed := load.Request{Question: &modes.Question{Mode: "elr", Values: map[string]int{"replicas": 2}},
		Overrides: load.Overrides{Check: []string{"committed-on-leader"}, EventuallyAlways: []string{"isr = brokers"}}}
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
		"a skipped search": {mixed, explorer.Options{}, 12_000, judge.Inconclusive},
		"a short widening": {release, explorer.Options{}, 500_000, judge.Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			c.request.Search = c.limits
			p := planOf(t, c.request, false)
			limitWork(p, c.steps)
			p.requested.Widen = load.BareModel
			r := reportOf(t, p)
			saysHowToContinue := mentions(r, "To search further")
			if r.Code != c.want || saysHowToContinue != (c.want == judge.Inconclusive) {
				t.Errorf("exit code %d with the notes %q, want %d", r.Code, r.Notes, c.want)
			}
		})
	}
}

func TestLimitOnWorkReportsAnUntestedFix(t *testing.T) {
	request := load.Request{Question: &modes.Question{Mode: "epoch", Values: map[string]int{"replicas": 2, "records": 1, "crashes": 0}},
		Overrides: load.Overrides{Fairness: "gone", EventuallyAlways: []string{"leader != none or size(fenced) > 1"}}, Search: explorer.Options{Workers: 1}}
	for steps, wantsFix := range map[uint64]bool{270: false, 100_000: true} {
		p := planOf(t, request, false)
		limitWork(p, steps)
		p.requested.NoFixes = false
		r := reportOf(t, p)
		if r.Code != judge.Liveness {
			t.Fatalf("%d steps: exit code %d, want %d", steps, r.Code, judge.Liveness)
		}
		if hasFix := r.Trace().Closed != nil; hasFix != wantsFix || mentions(r, "To test the fixes") == wantsFix {
			t.Errorf("%d steps: the fix is %v, and the notes are %q", steps, r.Trace().Closed, r.Notes)
		}
	}
}

func limitWork(p *Plan, steps uint64) {
	catalog := *p.requested.Liveness.Catalog
	catalog.Liveness.Work = []modes.LivenessWork{{Steps: steps, StepsPerState: 5}}
	p.requested.Liveness.Catalog = &catalog
}

// mentions reports whether a note or an omission of a report contains some text.
func mentions(r *report.Report, text string) bool {
	inNote := slices.ContainsFunc(r.Notes, func(note string) bool { return strings.Contains(note, text) })
	return inNote || slices.ContainsFunc(r.Outcome.Omitted, func(m judge.Omission) bool { return strings.Contains(m.Detail, text) })
}
