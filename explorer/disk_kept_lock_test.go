package explorer_test

import (
	"errors"
	"testing"

	"mc/explorer"
)

func TestKeptResultIsUnlocked(t *testing.T) {
	dir := t.TempDir()
	check := func(o explorer.Options) *explorer.SavedResult {
		t.Helper()
		o.Dir = dir
		r, err := explorer.Check(t.Context(), diehard(), o)
		if err != nil {
			t.Fatal(err)
		}
		return r.Kept
	}
	release := func(k *explorer.SavedResult, wantRun bool) {
		t.Helper()
		if err := k.Release(); err != nil {
			t.Fatal(err)
		}
		if _, err := explorer.ReadRun(dir); wantRun && err != nil || !wantRun && !errors.As(err, new(*explorer.NothingToResume)) {
			t.Fatalf("after Release, ReadRun returns %v; want a run: %v", err, wantRun)
		}
	}

	kept := check(explorer.Options{Keep: true})
	check(explorer.Options{Resume: true, Keep: true})
	release(kept, false)

	// Release must not remove the run that has replaced a discarded one.
	kept = check(explorer.Options{Keep: true})
	if _, err := explorer.Discard(dir); err != nil {
		t.Fatal(err)
	}
	check(explorer.Options{MaxDepth: 2})
	release(kept, true)
}
