package check

import (
	"testing"

	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report/judge"
)

// Earlier releases did not add the reads that these predicates need, so a run that one of them saved is vacuous.
func TestTodaysDefaultsDecideAVacuousRun(t *testing.T) {
	for predicate, want := range map[string]judge.Code{"size(consumed) > 0": judge.Safety, "size(consumed) > 5": judge.OK} {
		plan := func(set ...string) *Plan {
			question := modes.Question{Mode: "elr", Values: map[string]int{"replicas": 2, "records": 1, "crashes": 0}}
			return planOf(t, load.Request{Question: &question, Overrides: load.Overrides{Never: []string{predicate}, Set: set}}, false)
		}
		if code := reportOf(t, plan("reads=0")).Code; code != judge.Unmet {
			t.Fatalf("%s: exit code %d without reads, want %d", predicate, code, judge.Unmet)
		}
		saved := plan("reads=0")
		saved.requested.Fresh = &plan().requested.Target
		if code := reportOf(t, saved).Code; code != want {
			t.Errorf("%s: exit code %d, want %d", predicate, code, want)
		}
	}
}
