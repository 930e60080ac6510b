package store

import (
	"maps"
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

// TestRecentStepsKeepLeastRules checks that the filter drops most repetitions, but never the least rule of a state.
func TestRecentStepsKeepLeastRules(t *testing.T) {
	for _, bytes := range []uint64{0, 500, 1 << 20} {
		r, random, b := NewRecentSteps(testWords, bytes, 1), rand.New(rand.NewPCG(1, 2)), NewBatch(testWords)
		offered, kept, passed := map[stateKey]uint8{}, map[stateKey]uint8{}, 0
		note := func(least map[stateKey]uint8) {
			for i := range b.N {
				if had, known := least[stateKey(b.State(i))]; !known || b.Rules[i] < had {
					least[stateKey(b.State(i))] = b.Rules[i]
				}
			}
		}
		const batches = 500
		for range batches {
			for b.N = 0; b.N < BatchSize; b.N++ {
				b.State(b.N)[0], b.State(b.N)[1], b.Rules[b.N] = random.Uint64N(30), random.Uint64N(30), uint8(random.IntN(20))
			}
			note(offered)
			r.Filter(b)
			note(kept)
			passed += b.N
		}
		if !maps.Equal(kept, offered) || r.Bytes() > bytes || bytes == 1<<20 && passed > batches*BatchSize/3 {
			t.Errorf("limit of %d bytes: %d of %d states in %d steps passed, with %d bytes", bytes, len(kept), len(offered), passed, r.Bytes())
		}
		r.Free()
	}
}
