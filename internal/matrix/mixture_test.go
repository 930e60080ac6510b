package matrix

import (
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/check/diagnose/known"
)

func TestMixerResolvesEachMixtureOnce(t *testing.T) {
	e := holed(hole{"a"})
	bases := []map[string]string{{"age": "mid"}, {"age": "old"}, {"age": "new"}}
	cell := known.EffectiveValues(e, bases[0])
	m := newMixer(e, maps.Clone(cell), bases)
	first := map[string]*mixture{}
	for pass := range 2 {
		for _, a := range []string{"on", "off", "invalid"} {
			for _, other := range []string{"b", "c", "f"} {
				changes := map[string]string{"a": a, other: "on"}
				got := m.with(changes)
				if (got == nil) != (a == "invalid") {
					t.Fatalf("%v: got %v", changes, got)
				} else if got == nil {
					continue
				}
				if pass == 0 {
					first[a+other] = got
				} else if got != first[a+other] {
					t.Errorf("%v: the second pass resolved the constants again", changes)
				}
				want := maps.Clone(cell)
				maps.Copy(want, changes)
				if diff := cmp.Diff(want, known.EffectiveValues(e, got.set)) + cmp.Diff(want, got.values); diff != "" {
					t.Errorf("%v:\n%s", changes, diff)
				}
			}
		}
	}
}
