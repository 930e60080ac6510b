package check

import (
	"testing"

	"mc/explorer"
)

func TestSymmetryHintDuringASearch(t *testing.T) {
	for p, want := range map[explorer.Progress]bool{{States: longStates - 1, Elapsed: longTime - 1}: false, {States: longStates}: true, {Elapsed: longTime}: true,
		{Elapsed: longTime, Slow: true}: false} {
		given, shown := false, false
		symmetryHint(func() { given = true }).during(func(explorer.Progress) { shown = true })(p)
		if given != want || !shown {
			t.Errorf("%+v: hint given %t, progress shown %t", p, given, shown)
		}
	}
}
