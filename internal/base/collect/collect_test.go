package collect

import (
	"maps"
	"slices"
	"testing"
)

func TestMerged(t *testing.T) {
	first := map[string]int{"a": 1, "b": 1}
	got := Merged(first, nil, map[string]int{"b": 2})
	if !maps.Equal(got, map[string]int{"a": 1, "b": 2}) || first["b"] != 1 {
		t.Errorf("the result is %v, and the first map is %v", got, first)
	}
	if Merged[string, int](nil) == nil {
		t.Error("the result is nil")
	}
}

func TestAppendNew(t *testing.T) {
	if got := AppendNew([]int{2, 2}, 3, 2, 1, 3); !slices.Equal(got, []int{2, 2, 3, 1}) {
		t.Errorf("the result is %v", got)
	}
}
