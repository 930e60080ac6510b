package check_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/test/testtier"
	"mc/model"
)

// TestDescriptionsOfferNoPresentSetting turns on each recorded fix in turn, under the
// constants of built-in specs, and reads the known violations that remain.
func TestDescriptionsOfferNoPresentSetting(t *testing.T) {
	testtier.Long(t)
	s := builtin
	record, err := matrix.NewRecord(s)
	if err != nil {
		t.Fatal(err)
	}
	described := 0
	// check returns the violations under set, after it has checked their descriptions.
	check := func(e *registry.Entry, set map[string]string) []matrix.Violation {
		constants, err := e.Constants(set)
		if err != nil {
			return nil // This version does not accept the setting.
		}
		values, err := model.Resolve(constants, set)
		if err != nil {
			return nil
		}
		list := record.Violations(t.Context(), e, set, nil, 0)
		for _, v := range list {
			described++
			text, titled := strings.CutPrefix(v.Description(), v.Row.Spec.Title)
			if !titled {
				t.Errorf("%v: %q does not say what the violation is", set, text)
			}
			_, fix, _ := strings.Cut(text, "In the model, the fix")
			for _, c := range constants {
				setting := " " + e.Words().Setting(c.Name, c.Text(values[c.Name]))
				if strings.Contains(fix, setting+" ") || strings.Contains(fix, setting+",") || strings.HasSuffix(fix, setting+".") {
					t.Errorf("%v: %s offers%s, which is already set: %s", set, v.Name, setting, text)
				}
			}
		}
		return list
	}
	for _, name := range testtier.Sample([]string{"kip-966-data-loss", "kip-101-fixed", "kip-966-fixed", "kip-101-data-loss",
		"kafka-14139-fixed", "unflushed-writes-fixed", "producer-retry-search-fixed", "unclean-election-by-default-fixed"}, 2) {
		spec, err := s.Embedded(name)
		if err != nil {
			t.Fatal(err)
		}
		e, err := s.Resolve(spec)
		if err != nil {
			t.Fatal(err)
		}
		tried := map[string]bool{}
		for _, v := range check(e, spec.Constants()) {
			if v.Cell.Closed == nil {
				continue
			}
			for _, k := range v.Cell.Closed.Keys {
				if setting := k.Key + "=" + k.Value; !tried[setting] {
					tried[setting] = true
					set := maps.Clone(spec.Constants())
					set[k.Key] = k.Value
					check(e, set)
				}
			}
		}
	}
	if described < 100 {
		t.Errorf("only %d descriptions were checked", described)
	}
}

// Flushing every write prevents each loss that needs a power failure.
func TestMitigationRemovesKnownViolations(t *testing.T) {
	testtier.Long(t)
	for flush, want := range map[string]bool{"off": true, "on": false} {
		q := request(t, map[string]string{"generation": "4.0", "records": "0", "fsync_each_write": flush}, 0, "committed-on-leader")
		q.Confirm = flush == "on"
		r, _ := run(t, q)
		for _, spec := range []string{"unflushed-writes-broken", "last-replica-standing-broken"} {
			if got := slices.ContainsFunc(r.Beyond, func(v report.KnownViolation) bool { return v.Spec == spec }); got != want {
				t.Errorf("fsync_each_write=%s: %s is listed: %t, want %t", flush, spec, got, want)
			}
		}
	}
}
