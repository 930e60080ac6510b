package simulate_test

import (
	"errors"
	"strings"
	"testing"

	"mc/explorer/simulate"
	"mc/model"
	"mc/model/transition"
)

// manyStarts returns a model whose 200 initial places each have one step, to themselves.
func manyStarts(bad, outside []uint8) *model.Model[place] {
	var edges []edge
	for n := range uint8(200) {
		edges = append(edges, edge{n, 0, n})
	}
	m := graph(edges, 1, bad, outside)
	m.Init = func(add func(place)) {
		for n := range uint8(200) {
			add(place{n})
		}
	}
	return m
}

func TestEveryInitialStateIsChecked(t *testing.T) {
	r, err := simulate.Walk(t.Context(), manyStarts([]uint8{77}, nil), simulate.Options{Walks: 1, Check: []string{"good"}})
	if err != nil {
		t.Fatal(err)
	}
	if p := r.Properties[0]; !p.Found || p.Step != 0 || p.Short.Start.N != 77 || p.Witness != "place 77 is bad" {
		t.Errorf("got %+v, want a violation in the initial place 77", p)
	}
}

// TestStartsWithinTheConstraint checks that a constraint changes only the walks of a TLA+ model
// that would start outside it.
func TestStartsWithinTheConstraint(t *testing.T) {
	start := func(outside []uint8, walk uint64) (n uint8) {
		m := manyStarts(nil, outside)
		m.Properties[1].Step = func(before *place, _ model.Action, _ *place) error {
			n = before.N
			return nil
		}
		sys := transition.Of(m)
		sys.Source = new(transition.Source)
		r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Only: &walk, Depth: 1, Workers: 1, Check: []string{"forth"}})
		if err != nil || r.Steps != 1 {
			t.Fatalf("got %+v, %v; want one step", r, err)
		}
		return n
	}
	var odd []uint8
	for n := range uint8(100) {
		odd = append(odd, 2*n+1)
	}
	for walk := range uint64(50) {
		if free, constrained := start(nil, walk), start(odd, walk); constrained%2 == 1 || free%2 == 0 && constrained != free {
			t.Errorf("walk %d starts in %d, and under the constraint in %d", walk, free, constrained)
		}
	}
}

func TestAnErrorInAnInitialStateHasATrace(t *testing.T) {
	m := manyStarts(nil, nil)
	m.Properties[0].State = func(s *place) error {
		if s.N == 77 {
			transition.Fail(errors.New("no value"))
		}
		return nil
	}
	_, err := simulate.Walk(t.Context(), m, simulate.Options{Walks: 1})
	if f, ok := err.(*transition.Failure); !ok || f.Property != "good" || !strings.Contains(transition.Of(m).Format(f.Path.Last().Ptr()), "77") {
		t.Errorf("got %#v, want a failure of good in place 77", err)
	}
}
