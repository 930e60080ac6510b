package simulate_test

import (
	"errors"
	"runtime"
	"testing"

	"mc/explorer/simulate"
	"mc/explorer/subgraph"
	"mc/model"
	"mc/model/transition"
)

// Release f4025b4 accepted such states everywhere but in an exhaustive search.
func TestStatesWithStrings(t *testing.T) {
	type word struct{ Text string }
	m := &model.Model[word]{
		Name: "word",
		Init: func(add func(word)) { add(word{}) },
		Rules: []model.Rule[word]{{Name: "Add", Params: []model.Param{{Name: "side"}}, Expand: func(s *word, out *model.Steps[word]) {
			if len(s.Text) < 3 {
				out.Step(0).Text += "a"
				out.Step(1).Text = "b" + s.Text
				runtime.GC()
			}
		}}},
		Properties: []model.Property[word]{{Name: "sorted", Kind: model.Always, State: func(s *word) error {
			if s.Text == "bba" {
				return errors.New("unsorted")
			}
			return nil
		}}},
	}
	r, err := simulate.Walk(t.Context(), m, simulate.Options{Seed: 1, Walks: 6})
	if err != nil || !r.Properties[0].Found || r.Properties[0].Short.Last().Text != "bba" {
		t.Errorf("got %+v, %v; want a counterexample that ends in bba", r, err)
	}
	// The words are b...ba...a with up to 3 letters. Several paths lead to most of them.
	if graph, err := subgraph.ExploreSystem(t.Context(), transition.Of(m), subgraph.Options[transition.Raw]{MaxStates: 100}); err != nil || len(graph.States) != 10 {
		t.Errorf("got %+v, %v; want 10 states", graph, err)
	}
}
