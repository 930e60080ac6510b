package testtier

import (
	"slices"
	"testing"
)

func TestTiers(t *testing.T) {
	cases := []int{0, 1, 2, 3, 4, 5}
	for tier, want := range map[string][]int{"": {0, 2, 4}, "quick": {0, 2, 4}, "full": cases} {
		t.Setenv(Variable, tier)
		if got := Sample(cases, 3); !slices.Equal(got, want) {
			t.Errorf("tier %q: Sample = %v, want %v", tier, got, want)
		}
		if got := Pick(3, 6); got != len(want) {
			t.Errorf("tier %q: Pick = %d, want %d", tier, got, len(want))
		}
	}
}

func TestUnknownTierPanics(t *testing.T) {
	t.Setenv(Variable, "ful")
	defer func() {
		if recover() == nil {
			t.Error("a misspelled tier was accepted")
		}
	}()
	Full()
}
