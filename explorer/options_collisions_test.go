package explorer_test

import (
	"context"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"mc/explorer"
	"mc/explorer/internal/store"
	"mc/internal/test/testtier"
	"mc/model"
)

// TestChosenCollisions checks that every store handles states that collide under
// a known seed, and that each set has its own seed. With a fixed seed, inserting
// such states would take quadratic time.
func TestChosenCollisions(t *testing.T) {
	n := testtier.Pick(5_000, 100_000)
	type word struct{ X uint64 }
	var chosen []word
	for random := rand.New(rand.NewPCG(1, 2)); len(chosen) < n; {
		if x := random.Uint64(); store.Hash([]uint64{x}, 0)>>56 == 0 {
			chosen = append(chosen, word{x})
		}
	}
	m := &model.Model[word]{
		Name: "chosen",
		Init: func(add func(word)) {
			for _, s := range chosen {
				add(s)
			}
		},
		Rules: []model.Rule[word]{{Name: "Stay", Expand: func(_ *word, out *model.Steps[word]) { out.Step() }}},
	}
	for _, kept := range explorer.Stores() {
		r, err := explorer.Check(context.Background(), m, explorer.Options{Workers: 1, Store: kept.Name})
		if err != nil {
			t.Fatal(err)
		}
		if !r.Exhaustive || r.States.Distinct != uint64(n) {
			t.Errorf("%s: %d of %d states", kept.Name, r.States.Distinct, n)
		}
		if first, second := occupiedSlots(t, kept), occupiedSlots(t, kept); slices.Equal(first, second) {
			t.Errorf("%s: two sets use the same slots, so the hash is not seeded per set: %v", kept.Name, first)
		}
	}
}

// occupiedSlots inserts a fixed batch of states into a new set and returns the
// indexes that they occupy in its hash table.
func occupiedSlots(t *testing.T, kind explorer.Store) (slots []int) {
	t.Helper()
	const words = 2
	set, err := kind.Open(words, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer set.Free()
	batch := store.NewBatch(words)
	for ; batch.N < store.BatchSize; batch.N++ {
		*batch.Slot() = uint64(batch.N)
	}
	w := set.Writer()
	w.Start(store.Portion{})
	w.AddBatch(batch)
	w.Finish()
	if err := set.EndLevel(make([]int64, 1)); err != nil {
		t.Fatal(err)
	}
	holder := "buffer"
	if !kind.Whole {
		holder = "prints"
	} else if kind.Name == explorer.StoreInterned {
		holder = "interned"
	}
	fields := reflect.ValueOf(set).Elem().FieldByName(holder).Elem()
	table := fields.FieldByName("table")
	for i := range table.Len() {
		if !table.Index(i).IsZero() {
			slots = append(slots, i)
		}
	}
	return slots
}
