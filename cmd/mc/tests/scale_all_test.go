package main

import (
	"maps"
	"path"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/check/suite"
	"mc/internal/test/testtier"
	"mc/model"
)

// TestFiveBrokersBySymmetry takes the search of specs/scale that does not end without
// symmetry, which says of five brokers what the one without says of three.
func TestFiveBrokersBySymmetry(t *testing.T) {
	testtier.FullOnly(t)
	five, distinct, whole := decisions(t, "../../../specs/scale/five-brokers-any-leader.yaml")
	three, _, _ := decisions(t, "../../../specs/scale/three-brokers-without-symmetry.yaml")
	agree(t, "five brokers and three", five, three)
	if !whole || distinct != 28422618 {
		t.Errorf("%d states, the whole space: %t", distinct, whole)
	}
}

// The documentation of next_leader and fetch_waits relies on this test.
func TestModelingSettingsChangeNoVerdict(t *testing.T) {
	testtier.FullOnly(t)
	for _, file := range shippedSpecs.Paths() {
		s := embeddedSpec(t, file)
		if s.Model != "kafka" || s.Script() != nil || path.Dir(file) == "scale" {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			entry, err := shipped.Resolve(s)
			if err != nil {
				t.Fatal(err)
			}
			search := func(changes map[string]string) map[string]model.Verdict {
				job := suite.Job(s, suite.Options(s), "test")
				job.Set = maps.Clone(job.Set)
				maps.Copy(job.Set, changes)
				out, err := suite.Run(t.Context(), entry, s, job)
				if err != nil {
					t.Fatal(err)
				}
				verdicts := map[string]model.Verdict{}
				for _, p := range out.Properties {
					verdicts[p.Name] = p.Verdict
				}
				return verdicts
			}
			want := search(nil)
			for name, value := range map[string]string{"next_leader": "any", "fetch_waits": "on"} {
				if diff := cmp.Diff(want, search(map[string]string{name: value})); diff != "" {
					t.Errorf("%s=%s changes a verdict:\n%s", name, value, diff)
				}
			}
		})
	}
}
