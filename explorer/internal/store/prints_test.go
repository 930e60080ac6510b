package store

import (
	"math/rand/v2"
	"slices"
	"testing"
	"unsafe"

	"mc/internal/base/parallel"
	"mc/internal/test/testtier"
)

// TestPrintsAgainstMap fills a table to its limit, enlarges it, and compares it with a map.
func TestPrintsAgainstMap(t *testing.T) {
	testtier.Long(t)
	for _, name := range []string{"fp64", "fp128"} {
		for _, workers := range []int{1, 8} {
			r := openLeastRule(t, name, RankedOptions{Rules: 1, Workers: workers, Memory: 1}) // The table grows only when it must.
			random, added := rand.New(rand.NewPCG(1, 2)), map[uint64]bool{}
			for range 50 {
				keys := make([]uint64, 4000)
				for i := range keys {
					keys[i] = random.Uint64N(200_000)
				}
				slices.Sort(keys)
				keys = slices.Compact(keys)
				if err := r.reservePrints(uint64(len(added) + len(keys))); err != nil {
					t.Fatal(err)
				}
				for i, slot := range addKeys(t, r.prints, keys) {
					if key := keys[i]; (slot != 0) != added[key] || slot != 0 && slot&printMarkMask != key&printMarkMask {
						t.Fatalf("%s, %d workers: key %d has the slot %#x; it was added before: %v", name, workers, key, slot, added[key])
					}
					added[keys[i]] = true
				}
			}
			r.Free()
		}
	}
}

// addKeys adds each key with its lowest byte as the mark. It returns the slots of the known keys, and 0 for the others.
func addKeys(t *testing.T, table *printTable, keys []uint64) []uint64 {
	t.Helper()
	slots := make([]uint64, len(keys))
	key := func(i uint64) ([]uint64, uint64) { return keys[i:][:1], keys[i] & printMarkMask }
	err := parallel.Ranges(table.workers, uint64(len(keys)), 100, func(_ int, from, to uint64) error {
		return table.addAll(Portion{from, to}, key, func(i uint64, slot *uint64) { slots[i] = *slot })
	})
	if err != nil {
		t.Fatal(err)
	}
	return slots
}

// The second level repeats every state of the first in another encoding, and has as many new states.
func TestHashedSetKeepsOrderWithAnyWorkers(t *testing.T) {
	const n = 20_000
	for _, workers := range []int{1, 7} {
		r, err := NewHashedRanked(RankedOptions{Words: 1, Rules: 1, Workers: workers, Committed: func() {}}, 128, t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		defer r.Free()
		addLevel := func(parents Portion, states uint64, state func(i uint64) []uint64) {
			w := r.Writer()
			w.Start(parents)
			for i := range states {
				w.Add(unsafe.Pointer(&state(i)[0]), nil, Link(Root, 0))
			}
			w.Finish()
			if err := r.EndLevel(make([]int64, 1)); err != nil {
				t.Fatal(err)
			}
		}
		widen := func(old []uint64) (keys, states []uint64, _ error) {
			for _, word := range old {
				states = append(states, word, ^word)
			}
			return states, states, nil
		}
		addLevel(Portion{}, n, func(i uint64) []uint64 { return []uint64{2 * i} })
		if err := r.Repack(2, 0, func() Converter { return widen }, nil); err != nil {
			t.Fatal(err)
		}
		addLevel(Portion{To: n}, 2*n, func(i uint64) []uint64 { return []uint64{i, ^i} })

		var want []uint64
		for i := range uint64(2 * n) {
			word := 2*(i%n) + i/n
			want = append(want, word, ^word)
		}
		all := r.Range(0, r.Len())
		if got, err := all.Read(all.Portion, nil); err != nil || !slices.Equal(got, want) {
			t.Errorf("%d workers: got %d words, %v; want %d in the order of their insertion", workers, len(got), err, len(want))
		}
	}
}
