package suggest

import (
	"strings"
	"testing"

	"mc/internal/report"
)

func TestCheckWithTodaysDefaultsClaimsNoProgress(t *testing.T) {
	r := &report.Report{Outcome: new(report.Outcome)}
	r.IsFresh, r.Outcome.Run.Checkpoint = true, "run"
	if got := (Check{}).howToResume(r); !strings.Contains(got, "start a new run") {
		t.Errorf("got %q, want the advice to start a new run", got)
	}
}
