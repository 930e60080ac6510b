package diagnose_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/diagnose"
	"mc/internal/test/testtier"
)

// Under every budget, a diagnosis has the complete result or names the limit.
func TestSmallBudgetsKeepWhatWasEstablished(t *testing.T) {
	testtier.Long(t)
	entry, s := kafkaSuite()
	seen := map[string]bool{}
	for _, f := range shippedTraces(t, s, []string{"kip-966-data-loss", "two-power-failures"}) {
		c := diagnose.Counterexample{Models: s.Models, Entry: entry, Trace: f}
		candidates := slices.Values(diagnose.Candidates(c, nil))
		complete, err := diagnose.Diagnose(t.Context(), c, candidates)
		if err != nil || complete == nil || !complete.IsConfirmed() {
			t.Fatalf("%s: got %+v, %v", f.Spec.Name, complete, err)
		}
		for states := 1; states < 100_000; states *= 3 {
			var text string
			c.Warn = func(warning string) { text = warning }
			d, err := diagnose.Diagnose(t.Context(), c.Within(states), candidates)
			if err != nil {
				t.Fatal(err)
			}
			if f.Closed = d.Cure(entry); d != nil {
				text = f.Closed.Words
				replayNamedFix(t, s.Models, f)
			}
			if text != complete.Cure(entry).Words && !strings.Contains(text, "state limit") {
				t.Errorf("%s within %d states: %q names no limit", f.Spec.Name, states, text)
			}
			for _, work := range []string{"for a fix", "for a smaller change", "of other runs"} {
				seen[work] = seen[work] || strings.Contains(text, "stopped the search "+work)
			}
		}
	}
	for work, isSeen := range seen {
		if !isSeen {
			t.Errorf("no budget stopped the search %s", work)
		}
	}
}

func TestDiagnosisOfEndlessCandidatesEnds(t *testing.T) {
	for _, limit := range []string{"state limit", "interrupt"} {
		ctx, interrupt := context.WithCancel(t.Context())
		c, offered, warning := fall(t).Within(1000), 0, ""
		c.Warn = func(text string) { warning = text }
		d, err := diagnose.Diagnose(ctx, c, func(yield func(diagnose.Fix) bool) {
			for ; offered < 100 && yield(diagnose.Fix{Constants: map[string]string{"paint": "on"}}); offered++ {
				if limit == "interrupt" {
					interrupt()
				}
			}
		})
		interrupt()
		if d != nil || err != nil || offered == 100 || !strings.Contains(warning, limit) {
			t.Errorf("%s: got %+v, %v and %q after %d candidates", limit, d, err, warning, offered)
		}
	}
}
