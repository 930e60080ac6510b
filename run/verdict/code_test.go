package verdict

import (
	"slices"
	"testing"

	"mc/internal/result/judge"
)

// TestCodes: each code that a run can end with is told, in ascending order.
func TestCodes(t *testing.T) {
	codes := Codes()
	if !slices.IsSorted(codes) {
		t.Errorf("%d is not in ascending order", codes)
	}
	for _, c := range judge.Precedence {
		if !slices.Contains(codes, Code(c)) {
			t.Errorf("%d is not told", int(c))
		}
	}
	if len(codes) != len(judge.Precedence) {
		t.Errorf("%d codes are told, and %d can come", len(codes), len(judge.Precedence))
	}
}
