package load

import (
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report/warning"
	"mc/invariants/kafka"
)

func TestSavedRunKeepsItsImpliedSwitch(t *testing.T) {
	const name = "aggressive_asks_all"
	for want, corrections := range map[string][]string{"off": nil, "on": {name}} {
		l := new(Loader)
		l.Saved = &SavedRun{Dir: t.TempDir(), Corrections: corrections}
		l.Suite, l.Warnings = suite.Suite{Models: registry.Models{registry.Of(*kafka.Template)}}, new(warning.Log)
		spec := &specfile.Spec{Model: "kafka", Set: map[string]string{"generation": "kip-966", "recovery": "aggressive"}}
		l.keepSavedRules(spec)
		if _, err := l.Suite.Resolve(spec); err != nil {
			t.Fatal(err)
		}
		if got := spec.Set[name]; got != want {
			t.Errorf("a run with the corrections %v continues with %s=%s, want %s", corrections, name, got, want)
		}
	}
}
