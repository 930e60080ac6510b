package simulate_test

import (
	"testing"

	"mc/explorer/simulate"
	"mc/model/transition"
)

// roundTrip changes to another System after the first round, and back after the second.
type roundTrip struct {
	t        *testing.T
	original *transition.System
	rounds   int
}

func (r *roundTrip) recoding(to *transition.System) *transition.Recoding {
	return &transition.Recoding{System: to, NewConverter: func() func(from, to transition.Ptr) {
		return func(from, to transition.Ptr) { r.original.Copy(to, from) }
	}}
}

func (r *roundTrip) Recode(transition.Progress) *transition.Recoding {
	if r.rounds++; r.rounds == 1 {
		return r.recoding(r.original.Edit(func(*transition.System) {}))
	} else if r.rounds == 2 {
		return r.recoding(r.original)
	}
	return nil
}

func (r *roundTrip) Restore() *transition.Recoding {
	if r.rounds != 1 {
		r.t.Error("the simulation asked for a conversion from the original encoding to itself")
	}
	return r.recoding(r.original)
}

func (r *roundTrip) Notes() []string { return nil }

func TestReturnToTheOriginalEncoding(t *testing.T) {
	sys, recoder := transition.Of(manyStarts(nil, nil)), &roundTrip{t: t}
	sys.NewRecoder = func(original *transition.System, _ transition.Reduction) transition.Recoder {
		recoder.original = original
		return recoder
	}
	const walks, depth = 4 * simulate.Round, 5
	r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: walks, Depth: depth, Workers: 1})
	if err != nil || r.Steps != walks*depth || recoder.rounds != 3 {
		t.Errorf("got %+v, %v after %d calls of the recoder", r, err, recoder.rounds)
	}
}
