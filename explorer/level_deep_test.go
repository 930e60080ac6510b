package explorer_test

import (
	"context"
	"fmt"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
)

// counting is a model of n states, one in each level.
func counting(n uint32) *model.Model[fan] {
	return &model.Model[fan]{Name: "counting", Init: func(add func(fan)) { add(fan{}) },
		Rules: []model.Rule[fan]{{Name: "Inc", Expand: func(s *fan, o *model.Steps[fan]) {
			if s.N+1 < n {
				o.Step().N++
			}
		}}}}
}

// TestDeep checks that a search of many one-state levels completes and uses
// little memory per level.
func TestDeep(t *testing.T) {
	levels := testtier.Pick(50_000, 1_000_000)
	r, err := explorer.Check(context.Background(), counting(uint32(levels)), explorer.Options{Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	if !r.Exhaustive || r.States.Depth != levels || r.States.Distinct != uint64(levels) {
		t.Errorf("%d states in %d levels, cut %+v", r.States.Distinct, r.States.Depth, r.Cut)
	}
	if each := r.StoreBytes / uint64(levels); each > 40 {
		t.Errorf("%d bytes for a state of 8", each)
	}
}

// BenchmarkDeep measures the time per level, which should not grow with depth.
func BenchmarkDeep(b *testing.B) {
	for _, levels := range []uint32{10_000, 1_000_000} {
		b.Run(fmt.Sprint(levels), func(b *testing.B) { benchmarkCheck(b, counting(levels), explorer.Options{Workers: 1}) })
	}
}
