package simulate_test

import (
	"testing"

	"mc/explorer/simulate"
	"mc/internal/core"
)

// roundTrip changes to another System after the first round, and back after the second.
type roundTrip struct {
	t        *testing.T
	original *core.System
	rounds   int
}

func (r *roundTrip) recoding(to *core.System) *core.Recoding {
	return &core.Recoding{System: to, NewConverter: func() func(from, to core.Ptr) {
		return func(from, to core.Ptr) { r.original.Copy(to, from) }
	}}
}

func (r *roundTrip) Recode(core.Progress) *core.Recoding {
	if r.rounds++; r.rounds == 1 {
		return r.recoding(r.original.Edit(func(*core.System) {}))
	} else if r.rounds == 2 {
		return r.recoding(r.original)
	}
	return nil
}

func (r *roundTrip) Restore() *core.Recoding {
	if r.rounds != 1 {
		r.t.Error("the simulation asked for a conversion from the original encoding to itself")
	}
	return r.recoding(r.original)
}

func (r *roundTrip) Notes() []string { return nil }

func TestReturnToTheOriginalEncoding(t *testing.T) {
	sys, recoder := core.Of(manyStarts(nil, nil)), &roundTrip{t: t}
	sys.NewRecoder = func(original *core.System, _ core.Reduction) core.Recoder {
		recoder.original = original
		return recoder
	}
	const walks, depth = 4 * simulate.Round, 5
	r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: walks, Depth: depth, Workers: 1})
	if err != nil || r.Steps != walks*depth || recoder.rounds != 3 {
		t.Errorf("got %+v, %v after %d calls of the recoder", r, err, recoder.rounds)
	}
}
