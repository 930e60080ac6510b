package known

import (
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/specs"
)

// TestBrokenSpecGetsTheFixOfItsPair checks every pair of specs named NAME-broken and NAME-fixed.
func TestBrokenSpecGetsTheFixOfItsPair(t *testing.T) {
	testtier.Long(t)
	s := &suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}
	files := s.Specs.Named()
	read := func(name string) (*specfile.Spec, *registry.Entry) {
		spec, err := s.Specs.Parse(files[name])
		if err != nil {
			t.Fatal(err)
		}
		if spec.Model != "kafka" {
			return nil, nil
		}
		entry, err := s.Resolve(spec)
		if err != nil {
			t.Fatal(err)
		}
		return spec, entry
	}
	var all []Scenario
	var want []map[string]string
	for name := range files {
		stem, ok := strings.CutSuffix(name, "-broken")
		if !ok || files[stem+"-fixed"] == "" {
			continue
		}
		broken, entry := read(name)
		fixed, _ := read(stem + "-fixed")
		if broken == nil {
			continue
		}
		for property, e := range broken.Expect {
			if Opposite(e.Verdict, fixed.Expect[property].Verdict) {
				one := Scenario{Spec: broken, Entry: entry, Property: registry.Property{Name: property}}
				all, want = append(all, one), append(want, one.difference(fixed))
			}
		}
	}
	if err := FindFixes(s, all); err != nil || len(all) < 50 {
		t.Fatalf("found %d scenarios: %v", len(all), err)
	}
	for i, one := range all {
		for constant, value := range want[i] {
			if one.Fix[constant] != value {
				t.Errorf("%s, %s: the fix %v lacks %s=%s", one.Spec.Name, one.Property.Name, one.Fix, constant, value)
			}
		}
	}
}
