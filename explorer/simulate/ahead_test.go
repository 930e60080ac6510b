package simulate_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/model"
)

type coins struct{ Tosses, Heads uint8 }

// tosses is a model whose properties only late walks decide. With panics, a rarer walk fails.
func tosses(panics bool) *model.Model[coins] {
	m := &model.Model[coins]{Name: "coins", Init: func(add func(coins)) { add(coins{}) }}
	for side := range uint8(2) {
		m.Rules = append(m.Rules, model.Rule[coins]{Name: fmt.Sprint("Side", side), Expand: func(s *coins, out *model.Steps[coins]) {
			*out.Step() = coins{s.Tosses + 1, s.Heads + side}
		}})
	}
	for _, heads := range []uint8{10, 11} {
		m.Properties = append(m.Properties, model.Invariant(fmt.Sprint("below-", heads), "The coin is fair.", func(s *coins) error {
			if panics && *s == (coins{Tosses: 11}) {
				panic("only tails")
			}
			if *s == (coins{heads, heads}) {
				return errors.New("only heads")
			}
			return nil
		}))
	}
	return m
}

// One worker takes only rounds, so it is the oracle for the stretches.
func TestStretchesGiveTheResultsOfRounds(t *testing.T) {
	late := 0
	for seed := range 4 * testtier.Few(uint64(10)) {
		m := tosses(seed%4 == 3)
		o := simulate.Options{Seed: seed, Walks: 4000, Depth: 11, Workers: 1, StopAtFirst: seed%4 == 1, KeepGoing: seed%4 == 2}
		want, wantErr := simulate.Walk(t.Context(), m, o)
		if wantErr == nil && want.Properties[0].Walk > 8*simulate.Round {
			late++
		}
		for _, o.Workers = range []int{2, 16} {
			got, err := simulate.Walk(t.Context(), m, o)
			diff := cmp.Diff(want, got, cmpopts.IgnoreFields(simulate.Result[coins]{}, "Elapsed", "Workers"))
			if diff != "" || fmt.Sprint(err) != fmt.Sprint(wantErr) {
				t.Errorf("seed %d, %d workers: %v, want %v\n%s", seed, o.Workers, err, wantErr, diff)
			}
		}
	}
	if late == 0 {
		t.Error("no violation lies within a stretch")
	}
}
