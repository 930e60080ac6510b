package judge

import (
	"slices"
	"testing"
)

// TestCodes: each code that a run can end with is told, in ascending order.
func TestCodes(t *testing.T) {
	codes := Codes()
	if !slices.IsSorted(codes) {
		t.Errorf("%d is not in ascending order", codes)
	}
	for _, c := range Precedence {
		if !slices.Contains(codes, c) {
			t.Errorf("%d is not told", int(c))
		}
	}
	if len(codes) != len(Precedence) {
		t.Errorf("%d codes are told, and %d can come", len(codes), len(Precedence))
	}
}
