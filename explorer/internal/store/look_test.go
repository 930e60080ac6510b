package store

import (
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
)

// TestFind: what was inserted is found under its number, in a copy, too, and what
// was not is nobody's.
func TestFind(test *testing.T) {
	testtier.Long(test)
	proptest.Check(test, func(t *rapid.T) {
		r := openLeastRule(test, rapid.SampledFrom([]string{"exact", "interned", "fp64"}).Draw(t, "store"), RankedOptions{Rules: 1})
		defer r.Free()
		n := BatchSize * rapid.Uint64Range(1, 200).Draw(t, "batches")
		fill(test, r, NewBatch(testWords), n)
		top := rapid.Uint64Range(1, n).Draw(t, "top")
		index, err := r.Index(top, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer index.Free()
		var all []uint64
		for i := range n + 1 {
			all = append(all, i%3001, i/3001)
		}
		for i, rank := range index.Find(all, nil) {
			if uint64(i) < top && (rank != uint64(i) || index.State(rank)[0] != all[2*i]) || uint64(i) >= top && rank != Nobody {
				t.Fatalf("state %d has rank %d of %d", i, rank, top)
			}
		}
	})
}
