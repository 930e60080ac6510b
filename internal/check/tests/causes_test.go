package check_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/internal/check"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func text(t *testing.T, r *report.Report, style report.Style) string {
	t.Helper()
	var out strings.Builder
	if err := r.Text(&out, style); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestViolationsShareACause(t *testing.T) {
	testtier.Long(t)
	set := map[string]string{"generation": "hw-truncation", "replicas": "2", "process_crashes": "1", "restart_before_fence": "on", "lag_timeouts": "0", "fetch_response_hw": "after"}
	r, code := run(t, request(t, set, 0, "hw-within-maximal-isr", "committed-on-leader", "leader-in-isr"))
	if code != judge.Safety || len(r.Causes) != 1 {
		t.Fatalf("exit code %d, causes %+v", code, r.Causes)
	}
	c := r.Causes[0]
	if c.Ticket != "KIP-101" || !slices.Equal(c.Properties, []string{"committed-on-leader", "hw-within-maximal-isr"}) ||
		!slices.Equal(c.FixedIn, []string{"0.11.0.0"}) || !maps.Equal(c.Faults, map[string]int{"process_crashes": 1, "session_expirations": 1}) {
		t.Errorf("got %+v", c)
	}
	short, long := text(t, r, report.Style{}), text(t, r, report.Style{Verbose: true})
	if strings.Count(short, "Counterexample (committed-on-leader)") != 1 || strings.Count(short, "KIP-101") != 1 {
		t.Errorf("the short form is\n%s", short)
	}
	if !strings.Contains(long, "leader-in-isr") || !strings.Contains(long, "FAILS (7 steps)  hw-within-maximal-isr") || !strings.Contains(long, "  KIP-101: ") {
		t.Errorf("the verbose form is\n%s", long)
	}
}

func TestWideningStartsWithDataLoss(t *testing.T) {
	testtier.Long(t)
	q := request(t, map[string]string{"generation": "hw-truncation", "replicas": "2"}, 8000, "committed-on-leader", "leader-in-isr")
	var events []string
	q.Widen = load.BareModel
	c := check.Checker{Suite: builtin, History: matrix.NewHistory(builtin, nil), Notify: func(n check.Notice) { events = append(events, n.Text) }}
	r, err := c.Check(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	if len(events) < 2 || !strings.Contains(events[0], "committed-on-leader FAILS") {
		t.Errorf("searches %q; want a loss in the first of several", events)
	}
	if r.Causes[0].Ticket != "KIP-101" {
		t.Errorf("the first cause is %+v", r.Causes[0])
	}
	final := text(t, r, report.Style{})
	if headline, _, _ := strings.Cut(final, "\n"); !strings.Contains(headline, "stopped at a limit") || strings.Count(final, "Counterexample") != 1 {
		t.Errorf("the final report is\n%s", final)
	}
}

func TestIncludedFixes(t *testing.T) {
	for want, set := range map[string]map[string]string{
		"":                        {"generation": "hw-truncation"},
		"KIP-101 KIP-279 KIP-320": {"generation": "2.1"},
		"KIP-101 KIP-279 KIP-320 KIP-497 KIP-903":         {"generation": "4.1", "elr": "off"},
		"KIP-101 KIP-279 KIP-320 KIP-497 KIP-903 KIP-966": {"generation": "4.1"},
	} {
		q := request(t, set, 0)
		if got := strings.Join(diagnose.Included(q.Entry, q.Job.Set), " "); got != want {
			t.Errorf("%v includes %q, want %q", set, got, want)
		}
	}
}

// The fix of KIP-966 also removes this counterexample.
func TestCauseIsTheBugOfTheSpec(t *testing.T) {
	testtier.Long(t)
	q := request(t, map[string]string{"generation": "3.9", "replicas": "2", "power_failures": "1", "session_expirations": "0", "lag_timeouts": "0",
		"restart_before_fence": "on"}, 0, "committed-on-leader")
	q.Job.Spec.Name, q.Job.Spec.Refs = "kafka-18106-broken", []string{"KAFKA-18106"}
	if r, _ := run(t, q); len(r.Causes) != 1 || r.Causes[0].Ticket != "KAFKA-18106" || !strings.Contains(r.Causes[0].Summary, "stays in the ISR") {
		t.Errorf("got %+v", r.Causes)
	}
}
