package testtier

import (
	"flag"
	"slices"
	"testing"
)

func TestTiers(t *testing.T) {
	cases := []int{0, 1, 2, 3, 4, 5}
	for tier, want := range map[string][]int{"": {0, 2, 4}, "quick": {0, 2, 4}, "ci": {0, 2, 4}, "full": cases} {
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

func TestOnlyTheQuickTierSkipsLongTests(t *testing.T) {
	pattern := flag.Lookup("test.run").Value
	defer pattern.Set(pattern.String())
	for _, c := range []struct {
		tier, run string
		runs      bool
		cases     int
	}{
		{"", "", false, 3}, {"quick", "TestA", false, 3},
		{"", "TestA", true, 25}, {"ci", "", true, 25}, {"full", "", true, 25},
	} {
		t.Setenv(Variable, c.tier)
		if err := pattern.Set(c.run); err != nil {
			t.Fatal(err)
		}
		long := &skipRecorder{TB: t}
		Long(long)
		if long.skipped == c.runs || Few(25) != c.cases {
			t.Errorf("%+v: skipped is %v, and Few(25) is %d", c, long.skipped, Few(25))
		}
	}
}

type skipRecorder struct {
	testing.TB
	skipped bool
}

func (r *skipRecorder) Skipf(string, ...any) { r.skipped = true }
