package contrast

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

// TestFoldHidesNoDifferenceOrFault tries every sequence of six rows.
func TestFoldHidesNoDifferenceOrFault(t *testing.T) {
	kinds := []Row{{quiet: true}, {quiet: true, stops: true}, {Outcomes: [2]string{"a", "b"}}, {Outcomes: [2]string{"commit", "commit"}, copies: "r1 is on b1"}}
	for code := range 1 << 12 {
		rows := make([]Row, 6)
		for i := range rows {
			rows[i] = kinds[code>>(2*i)&3]
			rows[i].Steps = strconv.Itoa(i + 1)
		}
		folded := fold(rows)
		hidden := func(r Row) bool { return (r.stops || r.Differs()) && !slices.Contains(folded, r) }
		if slices.ContainsFunc(rows, hidden) || !strings.HasSuffix(folded[len(folded)-1].Steps, "6") || code == 0 && len(folded) != 1 {
			t.Fatalf("fold(%v) = %v", rows, folded)
		}
	}
}
