package view

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestList(t *testing.T) {
	for names, want := range map[string]string{
		"":                 "",
		"m1 m2 m3":         "m1, m2 and m3",
		"m1 m2 m4 m5":      "m1, m2, m4 and m5",
		"m8 m9 m10 m11 m3": "m8 to m11 and m3",
		"m1 m2 n3 4":       "m1, m2, n3 and 4",
		"a b c d":          "a, b, c and d",
	} {
		if got := RecordList(strings.Fields(names)); got != want {
			t.Errorf("RecordList(%s) = %q, want %q", names, got, want)
		}
	}
}

func TestRangesExpandToTheirRecords(t *testing.T) {
	const records = 11
	for subset := range 1 << records {
		var names, expanded []string
		for i := range records {
			if subset>>i&1 == 1 {
				names = append(names, fmt.Sprint("m", i))
			}
		}
		items := strings.NewReplacer(" to ", "..", " and ", " ", ",", "").Replace(RecordList(names))
		for item := range strings.FieldsSeq(items) {
			var first, last int
			if _, err := fmt.Sscanf(item, "m%d..m%d", &first, &last); err != nil {
				last = first
			}
			for i := first; i <= last; i++ {
				expanded = append(expanded, fmt.Sprint("m", i))
			}
		}
		if !slices.Equal(expanded, names) {
			t.Fatalf("the ranges of %v stand for %v", names, expanded)
		}
	}
}
