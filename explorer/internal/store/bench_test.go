package store

import (
	"cmp"
	"fmt"
	"testing"
)

// numbered fills a batch with states first..first+63 of two words, spread
// over the table as hashing spreads any.
func numbered(batch *Batch, first uint64) {
	for i := range uint64(BatchSize) {
		s := batch.State(int(i))
		s[0], s[1] = (first+i)%3001, (first+i)/3001 // few different parts, as in models
	}
	batch.N = BatchSize
}

// BenchmarkInsert is the cost of a state that is new and of one that is
// there, by store and by the number of states. The time is per state.
func BenchmarkInsert(b *testing.B) {
	for _, name := range []string{"exact", "interned", "fp64", "fp128"} {
		for _, states := range []uint64{1 << 16, 1 << 21} {
			b.Run(fmt.Sprintf("%s/%dk", name, states>>10), func(b *testing.B) {
				benchmarkInsert(b, name, states)
			})
		}
	}
}

func benchmarkInsert(b *testing.B, name string, states uint64) {
	b.Run("new", func(b *testing.B) {
		batch, n, bytes := NewBatch(2), 0, uint64(0)
		for b.Loop() {
			set := openLeastRule(b, name, RankedOptions{Rules: 1})
			fill(b, set, batch, states)
			bytes, n = set.Bytes(), n+int(states)
			set.Free()
		}
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(n), "ns/state")
		b.ReportMetric(float64(bytes)/float64(states), "B/state")
	})
	b.Run("hit", func(b *testing.B) {
		set := openLeastRule(b, name, RankedOptions{Rules: 1})
		defer set.Free()
		batch := NewBatch(2)
		w := fill(b, set, batch, states)
		n := 0
		b.ReportAllocs()
		w.Start(Portion{0, states})
		for b.Loop() {
			numbered(batch, uint64(n)*31%(states-BatchSize))
			w.AddBatch(batch)
			n += BatchSize
		}
		w.Finish()
		if set.Len() != states {
			b.Fatalf("%d states were added, not %d", set.Len(), states)
		}
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(n), "ns/state")
	})
}

// fill inserts so many states as one level.
func fill(b testing.TB, set *Ranked, batch *Batch, states uint64) *RankedWriter {
	b.Helper()
	w := set.Writer()
	w.Start(Portion{})
	for first := uint64(0); first < states; first += BatchSize {
		numbered(batch, first)
		w.AddBatch(batch)
	}
	w.Finish()
	if err := cmp.Or(set.EndLevel(make([]int64, set.opt.Rules)), set.Err()); err != nil {
		b.Fatal(err)
	}
	return w
}

// BenchmarkHash is the hash of a state by its size.
func BenchmarkHash(b *testing.B) {
	for _, words := range []int{2, 4, 8} {
		state := make([]uint64, words)
		b.Run(fmt.Sprintf("%dbytes", words*8), func(b *testing.B) {
			for b.Loop() {
				state[0] = Hash(state, 0)
			}
		})
	}
}
