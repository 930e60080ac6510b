package assess_test

import (
	"slices"
	"strings"
	"testing"

	"mc/internal/forensics/assess"
	"mc/internal/test/testtier"
)

// assessWith assesses a release with settings of the form name=value. A later value replaces an earlier one.
func assessWith(t *testing.T, k *assess.Know, release, settings, faults string, states uint64) *assess.Answer {
	t.Helper()
	var given []assess.Given
	for setting := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(setting, "=")
		given = append(slices.DeleteFunc(given, func(g assess.Given) bool { return g.Name == name }), assess.Given{Name: name, Value: value})
	}
	setup, err := k.Setup(release, given)
	if err != nil {
		t.Fatal(err)
	}
	a, err := assess.Run(t.Context(), k, setup, assess.Options{Survive: onlyFaults(t, faults), States: states, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// firstChange returns the setting that the answer asks for first, or "".
func firstChange(a *assess.Answer) string {
	if a.Verdict != assess.AvoidableLoss {
		return ""
	}
	return a.Found[0].Remedies[slices.IndexFunc(a.Found[0].Remedies, func(r assess.Tested) bool { return r.Helps && !r.Optional })].Name
}

// Before Kafka 2.7, a restart needs a session expiry, so the risk that names min.insync.replicas does not occur.
func TestRerunFindsAvoidableLoss(t *testing.T) {
	testtier.Long(t)
	k := shippedRisks(t)
	for _, c := range []struct{ settings, faults, change string }{
		{"replication.factor=2 min.insync.replicas=1", "1 power failure, 1 lag timeout", "min.insync.replicas=2"},
		{"replication.factor=2 min.insync.replicas=2", "2 power failures", "replication.factor=3"},
		{"replication.factor=2 min.insync.replicas=2", "1 power failure, 1 lag timeout", ""},
		{"replication.factor=3 min.insync.replicas=1", "3 power failures", ""}, // Every copy is lost with any settings.
	} {
		a := assessWith(t, k, "2.6", c.settings, c.faults, 2000)
		if got := firstChange(a); got != c.change {
			t.Errorf("%+v: the verdict is %s, with the change %q", c, a.Verdict, got)
		} else if got != "" {
			if after := assessWith(t, k, "2.6", c.settings+" "+got, c.faults, 2000); slices.ContainsFunc(after.Found, func(f assess.Finding) bool { return f.Loss }) {
				t.Errorf("%+v: data is still lost after the change", c)
			}
		}
	}
}

// A loss is avoidable even if no known risk describes it, but only a complete rerun shows that.
func TestRerunDecidesUnknownCause(t *testing.T) {
	k := *shippedRisks(t)
	k.Harms = nil
	k.Workloads = k.Workloads[:1]
	const settings, faults = "replication.factor=1 min.insync.replicas=1 eligible.leader.replicas.version=1", "1 power failure"
	a := assessWith(t, &k, "4.1", settings, faults, 100_000)
	if got := firstChange(a); got != "replication.factor=3 with min.insync.replicas=2" || a.Expired {
		t.Errorf("the verdict is %s, with the change %q and the limit %q", a.Verdict, got, a.Limit)
	}
	if a := assessWith(t, &k, "4.1", settings, faults, 60); a.Verdict != assess.Loss || !a.Expired {
		t.Errorf("after a rerun that stopped, the verdict is %s, with the limit %q", a.Verdict, a.Limit)
	}
}

func TestStoppedRemedyStaysOpen(t *testing.T) {
	testtier.Long(t)
	k := shippedRisks(t)
	setup, err := k.Setup("3.9", []assess.Given{{Name: "min.insync.replicas", Value: "1"}})
	if err != nil {
		t.Fatal(err)
	}
	remedies, isIncomplete, err := assess.RemediesAfterStop(t.Context(), k, setup, assess.Options{Survive: onlyFaults(t, "1 power failure")})
	if err != nil || !isIncomplete || len(remedies) == 0 {
		t.Fatalf("got %d remedies, incomplete=%t and the error %v", len(remedies), isIncomplete, err)
	}
	for _, r := range remedies {
		if !r.Open || r.Helps {
			t.Errorf("the untested remedy has a result: %+v", r)
		}
	}
}

// A loss without a known cause must not borrow min.insync.replicas=3 from a risk that needs two power failures.
func TestUnknownCauseGetsOnlyRecommendedSettings(t *testing.T) {
	testtier.Long(t)
	a := assessCluster(t, "4.4 min.insync.replicas=1 unclean.leader.election.enable=true"+withELR, assess.Options{Survive: onlyFaults(t, "1 power failure, 2 session expiries")})
	var text strings.Builder
	if err := shippedRisks(t).Text(&text, a, false, 0); err != nil {
		t.Fatal(err)
	}
	expectPhrases(t, text.String(), "--add-config min.insync.replicas=2; no single known cause")
	if strings.Contains(text.String(), "min.insync.replicas=3") || strings.Contains(text.String(), "(risk 2)") {
		t.Errorf("the advice has a needless or a repeated setting:\n%s", &text)
	}
}
