// Package testtier selects how much work a test does.
//
// The quick tier is the default. It exercises every mechanism at the smallest
// bounds that show it. MC_TEST_TIER=full selects the full tier, which .ci/full
// runs. The tier is an environment variable and not a build tag so that both
// tiers share one compilation and one run of the linters.
//
// Call these functions from a test and not from a package-level initializer:
// go test keys its result cache only on variables that are read while tests run.
package testtier

import (
	"fmt"
	"os"
	"testing"
)

// Variable is the environment variable that selects the tier.
const Variable = "MC_TEST_TIER"

// Full reports whether the full tier is selected. It panics on an unknown tier,
// so that a misspelled name cannot silently skip tests.
func Full() bool {
	switch tier := os.Getenv(Variable); tier {
	case "", "quick":
		return false
	case "full":
		return true
	default:
		panic(fmt.Sprintf("%s=%q: use quick or full", Variable, tier))
	}
}

// Pick returns the value for the selected tier.
func Pick[T any](quick, full T) T {
	if Full() {
		return full
	}
	return quick
}

// FullOnly skips the test unless the full tier is selected.
func FullOnly(t testing.TB) {
	t.Helper()
	if !Full() {
		t.Skipf("set %s=full to run this test", Variable)
	}
}

// Sample returns all cases in the full tier. In the quick tier, it returns at
// most n evenly spaced cases, starting with the first.
func Sample[T any](cases []T, n int) []T {
	if Full() || len(cases) <= n {
		return cases
	}
	sample := make([]T, n)
	for i := range sample {
		sample[i] = cases[i*len(cases)/n]
	}
	return sample
}
