package suite

import (
	"testing"

	"mc/internal/check/cache"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/profile"
	"mc/model/profile/wording"
	"mc/traces"
)

func TestCachedOutcomeKeepsItsGuarantees(t *testing.T) {
	parts := []string{"main", "other"}
	facts := profile.New(wording.None)
	facts.Conjuncts = profile.Conjuncts{"main": parts, "other": parts}
	out := &report.Outcome{Model: "own", Profile: facts, Verdict: model.Violated, Exhaustive: true, Properties: []report.Property{
		{Name: "main", Verdict: model.Holds},
		{Name: "other", Verdict: model.Violated, Trace: &traces.File{}},
	}}
	violated := specfile.Expectation{Verdict: model.Violated, AnyPart: true}
	expect := map[string]specfile.Expectation{"main": violated, "other": violated}

	store, err := cache.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	key := cache.Key(map[string]any{"spec": "own"})
	if err := Put(store, key, out); err != nil {
		t.Fatal(err)
	}
	cached, err := Get(store, key)
	if err != nil {
		t.Fatal(err)
	}
	if code := Judge(cached, &specfile.Spec{Expect: expect}, false).Code; code != judge.OK {
		t.Errorf("the cached outcome has the code %d, although one part is violated as expected", code)
	}
	cached.Profile = nil
	if code := Judge(cached, &specfile.Spec{Expect: expect}, false).Code; code != judge.Inconclusive {
		t.Errorf("an outcome without a profile has the code %d, want inconclusive", code)
	}
}
