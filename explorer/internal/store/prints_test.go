package store

import (
	"math/rand/v2"
	"testing"

	"mc/internal/test/testtier"
)

// TestPrintsAgainstMap fills a table to its limit, enlarges it, and compares it with a map.
func TestPrintsAgainstMap(t *testing.T) {
	testtier.Long(t)
	for _, name := range []string{"fp64", "fp128"} {
		r := openLeastRule(t, name, RankedOptions{Rules: 1, Memory: 1}) // The table grows only when it must.
		random, marks := rand.New(rand.NewPCG(1, 2)), map[uint64]uint64{}
		for range 100 {
			keys := make([]uint64, 2000)
			for i := range keys {
				keys[i] = random.Uint64N(150_000)
			}
			if err := r.reservePrints(uint64(len(keys))); err != nil {
				t.Fatal(err)
			}
			err := r.prints.addAll(uint64(len(keys)), func(i uint64) []uint64 { return keys[i:][:1] }, func(i uint64, slot *uint64, known bool) {
				if mark, seen := marks[keys[i]]; known != seen || *slot&printMarkMask != mark {
					t.Fatalf("%s: key %d is known: %v, with mark %d; want %v and %d", name, keys[i], known, *slot&printMarkMask, seen, mark)
				}
				marks[keys[i]] = keys[i] & printMarkMask
				*slot |= marks[keys[i]]
			})
			if err != nil || r.prints.count != uint64(len(marks)) {
				t.Fatalf("%s: got %d fingerprints, %v; want %d", name, r.prints.count, err, len(marks))
			}
		}
		r.Free()
	}
}
