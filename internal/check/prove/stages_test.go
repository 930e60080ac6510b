package prove

import (
	"context"
	"slices"
	"testing"

	"mc/internal/prover/proof"
	"mc/model/transition"
)

func TestStages(t *testing.T) {
	type result = proof.Result[transition.State]
	for _, c := range []struct {
		name                      string
		proved, interrupt         bool
		failsAt, overflowsAt      int
		work                      int64
		bounds                    []int
		reportedBound, searchedTo int
	}{
		{name: "a proof needs no larger bound", proved: true, bounds: []int{3}, reportedBound: 3},
		{name: "the bound of the spec comes first", failsAt: 6, bounds: []int{3, 6}, reportedBound: 6},
		{name: "the bounds double", failsAt: 20, bounds: []int{3, 6, 12, 24}, reportedBound: 24, searchedTo: 2},
		{name: "the attempts share their work", work: followUpWork/3 + 1, bounds: []int{3, 6, 12, 24, 48}, reportedBound: 6, searchedTo: 8},
		{name: "an overflow is no counterexample", overflowsAt: 12, failsAt: 48, bounds: []int{3, 6, 12, 24, 48}, reportedBound: 48, searchedTo: 4},
		{name: "an interrupt is reported", interrupt: true, bounds: []int{3, 6, 12}, reportedBound: 6, searchedTo: 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			var bounds []int
			attempt := &proof.Unbounded{}
			if !c.proved {
				attempt.Open = []proof.Cell{{}}
			}
			source := func(o proof.Options) (*result, error) {
				r := &result{UsesMaxInt: true, Work: c.work}
				if bounds = append(bounds, o.MaxInt); o.Stages != proof.OnlyBounded {
					r.Unbounded = attempt
				}
				if c.failsAt > 0 && o.MaxInt >= c.failsAt {
					r.Failures = make([]proof.Failure[transition.State], 1)
				} else if c.overflowsAt > 0 && o.MaxInt >= c.overflowsAt {
					r.Failures = []proof.Failure[transition.State]{{Overflow: true}}
				}
				if c.interrupt && o.WorkLimit > 0 {
					cancel()
				}
				return r, nil
			}
			o := proof.Options{Context: ctx, MaxInt: 6, MaxLength: 3, UnboundedOptions: Request{}.unboundedOptions()}
			r, err := inStages(source, &o)
			if err != nil || !slices.Equal(bounds, c.bounds) || o.MaxInt != c.reportedBound {
				t.Fatalf("got %v and the bound %d after %v, want %d after %v", err, o.MaxInt, bounds, c.reportedBound, c.bounds)
			}
			if failed := len(r.Failures) > 0; failed != (c.failsAt > 0) || !failed && r.Unbounded != attempt || (attempt.Stopped != nil) != c.interrupt || attempt.Searched != c.searchedTo {
				t.Errorf("got %+v with the attempt %+v", r, attempt)
			}
		})
	}
}
