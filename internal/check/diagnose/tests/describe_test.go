package diagnose_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/diagnose"
	"mc/internal/check/diagnose/known"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/test/testtier"
	properties "mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/specs"
	"mc/traces"
	"mc/traces/explanation"
)

func kafkaSuite() (*registry.Entry, *suite.Suite) {
	entry := registry.OfLanguage(*properties.Template, script.Language()).WithFiles(specs.Files)
	return entry, &suite.Suite{Models: registry.Models{entry}, Specs: suite.Specs{Files: specs.Files}}
}

func TestEveryCandidateHasARule(t *testing.T) {
	testtier.Long(t)
	entry, s := kafkaSuite()
	bugs, err := known.Bugs(s, entry)
	if err != nil {
		t.Fatal(err)
	}
	values := map[diagnose.Value]bool{}
	for _, version := range entry.Variants().All() {
		f := &traces.File{Model: entry.Name(), Constants: map[string]string{entry.Variants().Key(): version.Name}}
		for _, candidate := range diagnose.Candidates(diagnose.Counterexample{Entry: entry, Trace: f}, bugs) {
			for _, v := range candidate.Rules.Set {
				values[v] = true
			}
		}
	}
	if len(values) < 50 {
		t.Fatalf("the candidates have only %d values", len(values))
	}
	for v := range values {
		if entry.Words().Fix(v.Name, v.Text) == "" {
			t.Errorf("%s has no rule", v)
		}
	}
}

func TestEveryLaterModeHasARule(t *testing.T) {
	_, s := kafkaSuite()
	c, err := modes.Read(s.Models[0])
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range c.Modes[1:] {
		if m.Rule == "" {
			t.Errorf("mode %s has no rule", m.Name)
		}
	}
	if c.Profile.Words.Fix(c.Proposal.Constant, c.Proposal.Value) == "" {
		t.Error("the proposal has no rule")
	}
}

func TestShippedFixesAreSmallestAndStateTheirRules(t *testing.T) {
	testtier.Long(t)
	_, s := kafkaSuite()
	want := map[string]string{
		"kip-101-data-loss":    "kip-101",
		"kafka-851-broken":     "checkpoint_drops_unhosted=off",
		"kafka-10101-broken":   "recovery_point_at_end_after_recovery=off",
		"lesson-kip-320":       "fence_fetch=on",
		"strict-min-isr-alone": "clean_shutdown_detection=on elr=on recovery=last-leader unclean_restart_leaves_isr=on",
		"kafka-14010-broken":   "alter_partition_on_error=again",
		"kafka-7128-broken":    "isr_join_needs_epoch_start=on",
		"kafka-7415-broken":    "register_epoch_on_election=on",
		"two-power-failures":   "fsync_each_write=on",
	}
	for _, f := range shippedTraces(t, s, testtier.Pick(slices.Collect(maps.Keys(want)), nil)) {
		entry, err := diagnose.Owner(s.Models, f)
		if err != nil {
			t.Fatal(err)
		}
		c, name := diagnose.Counterexample{Models: s.Models, Entry: entry, Trace: f}, f.Spec.Name
		d, err := diagnose.Diagnose(t.Context(), c, slices.Values(diagnose.Candidates(c, nil)))
		if err != nil {
			t.Fatal(err)
		} else if d == nil {
			continue
		}
		cure, changes := d.Cure(entry), d.Changes()
		if cure == nil { // The change only marks a bug that has no fix.
			if d.Kind != diagnose.Unreleased {
				t.Errorf("%s: the fix %s has no description", name, d.Rules)
			}
			continue
		}
		if cure.Rules == want[name] {
			delete(want, name)
		}
		if !strings.Contains(cure.Words, " must ") {
			t.Errorf("%s: %q states no rule", name, cure.Words)
		}
		for i, v := range changes {
			if slices.Contains(d.Prerequisites, v) {
				continue
			}
			if rule := traces.WordsOf(f).Fix(v.Name, v.Text); rule == "" || !strings.Contains(strings.ToLower(cure.Words), strings.ToLower(rule)) {
				t.Errorf("%s: the rule of %s is missing from %q", name, v, cure.Words)
			}
			rest := diagnose.Rules{Set: slices.Delete(slices.Clone(changes), i, i+1)}
			if replay, err := rest.Compare(s.Models, f); err != nil || !explanation.Stops(replay) {
				continue
			}
			var withRest checked // A prerequisite can stop the trace and still fail the check.
			withRest.Trace.Property, withRest.Trace.Closed.Rules = f.Property, rest.String()
			if !slices.Equal(rest.Set, d.Prerequisites) || verdictWithFix(t, withRest, "", name) != model.Violated {
				t.Errorf("%s: the fix does not need %s", name, v)
			}
		}
	}
	if len(want) > 0 {
		t.Errorf("these fixes were not named: %v", want)
	}
}
