package pluscal

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestCandidatesWithHyphens(t *testing.T) {
	words := []string{"-", "--", "—", " ", "\n", "fair ", "--algorithm A ", "algoritm B", "{", " begin ", "(*", "x"}
	random, found := rand.New(rand.NewPCG(1, 2)), 0
	for range 2000 {
		var text strings.Builder
		for range 12 {
			text.WriteString(words[random.IntN(len(words))])
		}
		want := slices.DeleteFunc(candidates(text.String(), true), func(m []int) bool { return m[2] == m[3] })
		if got := candidates(text.String(), false); !slices.EqualFunc(got, want, slices.Equal) {
			t.Fatalf("%q has the candidates %v, want %v", text.String(), got, want)
		}
		found += len(want)
	}
	if found < 100 {
		t.Errorf("only %d candidates were compared", found)
	}
}
