package store

import (
	"math/rand/v2"
	"testing"
)

func TestRecentAgainstMap(t *testing.T) {
	for _, bytes := range []uint64{0, 1 << 10, 4 << 20} {
		r, random, seen := NewRecent(bytes), rand.New(rand.NewPCG(1, bytes)), map[uint64]bool{}
		var repeats, caught int
		for range 3000 {
			keys := make([]uint64, 1+random.IntN(BatchSize))
			for i := range keys {
				keys[i] = random.Uint64N(30_000)
			}
			hashes := make([][2]uint64, len(keys))
			HashPairs(hashes, keys, 7)
			fresh := r.Add(hashes)
			for i, key := range keys {
				known := fresh>>i&1 == 0
				if known && !seen[key] {
					t.Fatalf("with %d bytes, the new key %d is known", bytes, key)
				} else if known {
					caught++
				}
				if seen[key] {
					repeats++
				}
				seen[key] = true
			}
		}
		if r.Bytes() > max(64, bytes) || bytes > 1<<20 && caught < repeats*9/10 {
			t.Errorf("with %d bytes, the cache takes %d and knows %d of %d repeated keys", bytes, r.Bytes(), caught, repeats)
		}
		if r.Add([][2]uint64{{}}) != 1 {
			t.Error("an empty entry matches the hash 0")
		}
		r.Free()
	}
}
