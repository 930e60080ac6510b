package proptest

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/testtier"
)

func draws(t *testing.T, n int) []uint64 {
	var values []uint64
	CheckN(t, n, func(t *rapid.T) { values = append(values, rapid.Uint64().Draw(t, "value")) })
	return values
}

func TestCasesAreRepeatable(t *testing.T) {
	if first, second := draws(t, 20), draws(t, 20); len(first) == 0 || !slices.Equal(first, second) {
		t.Errorf("two runs drew %v and %v", first, second)
	}
}

func TestCheckUntil(t *testing.T) {
	first := draws(t, 50)
	for needed, rounds := range map[int]int{1: 1, 3: 3, maxRounds + 1: maxRounds} {
		var values []uint64
		CheckUntil(t, 50, func() bool { return len(values) >= needed*len(first) }, func(t *rapid.T) {
			values = append(values, rapid.Uint64().Draw(t, "value"))
		})
		if len(values) != rounds*len(first) {
			t.Fatalf("ran %d cases, want %d rounds of %d", len(values), rounds, len(first))
		}
		for i, round := range slices.Collect(slices.Chunk(values, len(first))) {
			if slices.Equal(round, first) != (i == 0) {
				t.Errorf("round %d drew %v; CheckN drew %v", i, round, first)
			}
		}
	}
}

func TestNumberOfCases(t *testing.T) {
	configured := 0
	Check(t, func(*rapid.T) { configured++ })
	quick := 10
	if testing.Short() {
		quick = 2
	}
	t.Setenv(testtier.Variable, "quick")
	if got := len(draws(t, 10)); got != quick {
		t.Errorf("the quick tier ran %d cases, want %d", got, quick)
	}
	t.Setenv(testtier.Variable, "full")
	if got := len(draws(t, 10)); got != configured {
		t.Errorf("the full tier ran %d cases, want %d", got, configured)
	}
}
