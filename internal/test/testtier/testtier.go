// Package testtier selects how much work a test does.
//
// There are three tiers. The quick tier is the default: it skips long tests, and
// gives random tests few cases. MC_TEST_TIER=ci, which .ci/run uses, runs each
// test at the smallest bounds that show its mechanism. MC_TEST_TIER=full, which
// .ci/full uses, selects large inputs. The tier is an environment variable and not
// a build tag so that all tiers share one compilation and one run of the linters.
//
// Call these functions from a test and not from a package-level initializer:
// go test keys its result cache only on variables that are read while tests run.
package testtier

import (
	"flag"
	"fmt"
	"os"
	"testing"
)

// Variable is the environment variable that selects the tier.
const Variable = "MC_TEST_TIER"

// selected returns the name of the tier. It panics on an unknown tier,
// so that a misspelled name cannot silently skip tests.
func selected() string {
	switch tier := os.Getenv(Variable); tier {
	case "":
		// Someone who names tests wants them to run.
		if run := flag.Lookup("test.run"); run != nil && run.Value.String() != "" {
			return "ci"
		}
		return "quick"
	case "quick", "ci", "full":
		return tier
	default:
		panic(fmt.Sprintf("%s=%q: use quick, ci or full", Variable, tier))
	}
}

// Quick reports whether the quick tier is selected. With go test -run, the default is the ci tier.
func Quick() bool { return selected() == "quick" }

// Full reports whether the full tier is selected.
func Full() bool { return selected() == "full" }

// Long skips the test in the quick tier.
func Long(t testing.TB) {
	t.Helper()
	if Quick() {
		t.Skipf("name this test with -run, or set %s=ci", Variable)
	}
}

// Few returns the number of random cases to try: a tenth of n in the quick tier, rounded up, and otherwise n.
func Few[N ~int | ~uint64](n N) N {
	if Quick() {
		return (n + 9) / 10
	}
	return n
}

// Pick returns full in the full tier, and otherwise small.
func Pick[T any](small, full T) T {
	if Full() {
		return full
	}
	return small
}

// FullOnly skips the test unless the full tier is selected.
func FullOnly(t testing.TB) {
	t.Helper()
	if !Full() {
		t.Skipf("set %s=full to run this test", Variable)
	}
}

// Sample returns all cases in the full tier. In the other tiers, it returns at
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
