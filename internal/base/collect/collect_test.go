package collect

import (
	"maps"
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
