package mctest

import (
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/model/transition"
)

// Bench benchmarks the search of a model. Each iteration runs one whole search. Bench reports the
// metrics states/s and bytes/state, and ignores the verdicts.
func Bench[S comparable](b *testing.B, m *model.Model[S], given ...Option) {
	b.Helper()
	bench(b, transition.Of(m), optionsOf(given))
}

func bench(b *testing.B, m *transition.System, o *options) {
	b.Helper()
	var states uint64
	var last *explorer.Result[transition.State]
	for b.Loop() {
		r, err := explorer.CheckSystem(b.Context(), m, o.explore)
		if err != nil {
			b.Fatalf("mctest: %v", err)
		}
		states += r.States.Distinct
		last = r
	}
	b.ReportMetric(float64(states)/b.Elapsed().Seconds(), "states/s")
	b.ReportMetric(float64(last.StoreBytes)/float64(max(1, last.States.Distinct)), "bytes/state")
}
