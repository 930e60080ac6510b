package assess

import (
	"fmt"
	"testing"
)

// The combinations of all sizes are exactly the points of the box that the limits span.
func TestCombinations(t *testing.T) {
	k := &Know{Configuration: Configuration{Events: []Event{{Budget: "a"}, {Budget: "b"}, {Budget: "c"}, {Budget: "d"}}}}
	limits, seen := Survive{"a": 2, "c": 1, "d": 3}, map[string]bool{}
	for n := range 8 {
		for _, c := range combinations(k.Events, limits, n) {
			if seen[fmt.Sprint(c)] || k.count(c) != n || !limits.has(c, k) {
				t.Errorf("size %d: %v is repeated or out of range", n, c)
			}
			seen[fmt.Sprint(c)] = true
		}
	}
	if want := 3 * 2 * 4; len(seen) != want {
		t.Errorf("got %d combinations, want %d", len(seen), want)
	}
}
