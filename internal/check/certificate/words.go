package certificate

import (
	"fmt"
	"strings"

	"mc/internal/base/english"
)

// change is how a number went from one to the other: "+1,204".
func change(a, b uint64) string {
	if b >= a {
		return "+" + english.Number(b-a)
	}
	return "-" + english.Number(a-b)
}

// times is how often one number is the other, where that says more than a
// difference; else empty.
func times(a, b uint64) string {
	digits := func(x float64) string {
		if x >= 10 {
			return english.Number(uint64(x + 0.5))
		}
		return strings.TrimSuffix(fmt.Sprintf("%.1f", x), ".0")
	}
	switch {
	case a == 0 || b == 0:
		return ""
	case b >= 2*a:
		return digits(float64(b)/float64(a)) + " times as often"
	case a >= 2*b:
		return digits(float64(a)/float64(b)) + " times less often"
	}
	return ""
}
