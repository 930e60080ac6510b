package explorer_test

import (
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/model/transition"
)

// The abstraction erases a detail that the invariant reads, and its audit notices nothing.
func TestFirstLevelsCheckASmallAbstraction(t *testing.T) {
	for bad, want := range map[uint8]model.Verdict{3: model.Violated, 9: model.Holds} {
		m := &model.Model[pair]{Name: "counter", Init: func(add func(pair)) { add(pair{}) },
			Rules:      []model.Rule[pair]{{Name: "Count", Expand: func(s *pair, out *model.Steps[pair]) { out.Step().Detail = min(s.Detail+1, 5) }}},
			Properties: []model.Property[pair]{model.Invariant("low", "", func(s *pair) error { return failIf(s.Detail == bad, "bad") })}}
		transition.MarkReducible(&transition.Of(m).Properties[0])
		transition.SetAbstraction(m, &transition.Abstraction{Doc: "without the detail",
			Rule: func(_ string, expand func(transition.Ptr, *transition.Steps)) func(transition.Ptr, *transition.Steps) {
				return expand
			},
			Erase: func(s transition.Ptr) { pairAt(s).Detail = 0 }, Audit: func(uint64, int) error { return nil }})
		r, err := explorer.Check(t.Context(), m, explorer.Options{})
		if err != nil || r.Verdict != want || want == model.Holds && r.States.Distinct != 1 {
			t.Errorf("with the bad value %d, got %+v and %v", bad, r, err)
		}
	}
}

// counterWithDetail counts to 200 in one field. Its abstraction takes steps of the given size, and
// its audit of searched states fails at the value refuted. The invariant "near" fails at 20, and "far" holds.
func counterWithDetail(stride, refuted uint8) *model.Model[pair] {
	count := func(by uint8) func(*pair, *model.Steps[pair]) {
		return func(s *pair, out *model.Steps[pair]) { out.Step().Detail = min(s.Detail+by, 200) }
	}
	m := &model.Model[pair]{Name: "counter", Init: func(add func(pair)) { add(pair{}) },
		Rules: []model.Rule[pair]{{Name: "Count", Expand: count(1)}, {Name: "Skip", Expand: func(s *pair, out *model.Steps[pair]) {
			for i := uint8(1); s.Detail == 0 && i < 10; i++ {
				out.Step().Detail = 200 + i
			}
		}}},
		Properties: []model.Property[pair]{
			model.Invariant("near", "", func(s *pair) error { return failIf(s.Detail == 20, "bad") }),
			model.Invariant("far", "", func(*pair) error { return nil })}}
	for i := range m.Properties {
		transition.MarkReducible(&transition.Of(m).Properties[i])
	}
	transition.SetAbstraction(m, &transition.Abstraction{Doc: "without skips", Erase: func(transition.Ptr) {}, Audit: func(uint64, int) error { return nil },
		AuditState: func(s transition.Ptr, _ int) error { return failIf(pairAt(s).Detail == refuted, "refuted") },
		Rule: func(name string, _ func(transition.Ptr, *transition.Steps)) func(transition.Ptr, *transition.Steps) {
			return func(s transition.Ptr, out *transition.Steps) {
				if name == "Count" {
					count(stride)(pairAt(s), transition.TypedSteps[pair](out))
				}
			}
		}})
	return m
}

func TestLimitedSearchKeepsTheEvidenceOfItsAbstraction(t *testing.T) {
	const never = 255
	for name, c := range map[string]struct {
		stride, refuted   uint8
		want              model.Verdict
		suspected, failed bool
	}{
		"a confirmed counterexample survives a failed audit": {1, 5, model.Violated, false, true},
		"a spurious counterexample is a suspicion":           {10, never, model.HoldsWithinBounds, true, false},
		"a failed audit is recorded":                         {7, 14, model.HoldsWithinBounds, false, true},
	} {
		var doubts transition.ReductionFindings
		r, err := explorer.Check(transition.WithReductionFindings(t.Context(), &doubts), counterWithDetail(c.stride, c.refuted), explorer.Options{MaxStates: 25, Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != c.want || r.Forgets != "" || (doubts.Suspected != nil) != c.suspected || (doubts.Abstract != nil) != c.failed {
			t.Errorf("%s: got %s, counted %q, with the doubts %+v", name, r.Verdict, r.Forgets, doubts)
		}
	}
}

// The abstraction misses the violation, and only the audit of the first search fails.
func TestFailedAuditOutlastsItsSearch(t *testing.T) {
	ctx := transition.WithReductionFindings(t.Context(), new(transition.ReductionFindings))
	for _, refuted := range []uint8{14, 255} {
		r, err := explorer.Check(ctx, counterWithDetail(7, refuted), explorer.Options{Check: []string{"far"}})
		if err != nil || r.Verdict != model.Holds || r.Forgets != "" {
			t.Errorf("got %+v and %v", r, err)
		}
	}
}

func TestSavedRunDropsAnAbstractionThatFailsItsAudit(t *testing.T) {
	r, err := explorer.Check(t.Context(), counterWithDetail(7, 14), explorer.Options{Dir: t.TempDir()})
	if err != nil || r.Verdict != model.Violated || len(r.Cut.Reasons) > 0 {
		t.Errorf("got %+v and %v", r, err)
	}
}
