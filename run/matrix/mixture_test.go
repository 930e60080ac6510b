package matrix

import (
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/model"
	"mc/run/internal/diagnose/known"
	"mc/run/registry"
)

type countingEntry struct {
	registry.Entry
	calls int
}

func (e *countingEntry) Constants(set map[string]string) ([]model.Constant, error) {
	e.calls++
	return e.Entry.Constants(set)
}

func TestMixerResolvesEachMixtureOnce(t *testing.T) {
	e := &countingEntry{Entry: holed(hole{"a"})}
	bases := []map[string]string{{"age": "mid"}, {"age": "old"}, {"age": "new"}}
	cell := known.EffectiveValues(e, bases[0])
	m := newMixer(e, maps.Clone(cell), bases)
	for pass := range 2 {
		e.calls = 0
		for _, a := range []string{"on", "off", "invalid"} {
			for _, other := range []string{"b", "c", "f"} {
				changes := map[string]string{"a": a, other: "on"}
				got := m.with(changes)
				if (got == nil) != (a == "invalid") {
					t.Fatalf("%v: got %v", changes, got)
				} else if got == nil {
					continue
				}
				want := maps.Clone(cell)
				maps.Copy(want, changes)
				if diff := cmp.Diff(want, known.EffectiveValues(e.Entry, got.set)) + cmp.Diff(want, got.values); diff != "" {
					t.Errorf("%v:\n%s", changes, diff)
				}
			}
		}
		if (e.calls == 0) != (pass == 1) {
			t.Errorf("pass %d resolved the constants %d times", pass, e.calls)
		}
	}
}
