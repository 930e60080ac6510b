// Package proptest runs rapid property tests with a fixed seed.
//
// RAPID_SEED or -rapid.seed overrides the seed. Tests must call this package
// instead of rapid.Check, because rapid is configured through global flags and
// this package serializes access to them.
package proptest

import (
	"flag"
	"strconv"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/testtier"
)

const (
	defaultSeed = "101"
	maxRounds   = 20
)

// flags guards rapid's flags from the time they are set until rapid has read
// them, which it does before it runs the first case.
var flags sync.Mutex

func init() {
	// rapid has already applied RAPID_SEED, and the command line is parsed later.
	if flag.Lookup("rapid.seed").Value.String() == "0" {
		setFlag("rapid.seed", defaultSeed)
	}
}

// Check tests a property on rapid's configured number of cases, 100 by default.
func Check(t rapid.TB, property func(*rapid.T)) {
	t.Helper()
	check(t, 0, 0, property)
}

// CheckN is like Check, but it runs n cases unless the full tier is selected.
func CheckN(t rapid.TB, n int, property func(*rapid.T)) {
	t.Helper()
	CheckUntil(t, n, func() bool { return true }, property)
}

// CheckUntil is like CheckN, but it repeats the run with new cases until enough
// returns true, for at most maxRounds rounds. It is for tests that count
// interesting cases, which must not fail because of an unlucky seed. The caller
// reports an error if the count is still too low.
func CheckUntil(t rapid.TB, n int, enough func() bool, property func(*rapid.T)) {
	t.Helper()
	if testing.Short() {
		n = max(n, 5) // rapid divides by five, and at least one case must run.
	}
	for round := range uint64(maxRounds) {
		check(t, testtier.Pick(n, 0), round, property)
		if enough() {
			return
		}
	}
}

// check runs n cases, or the configured number if n is zero. Each round draws
// different cases.
func check(t rapid.TB, n int, round uint64, property func(*rapid.T)) {
	t.Helper()
	flags.Lock()
	configured := flag.Lookup("rapid.checks").Value.String()
	if n > 0 {
		setFlag("rapid.checks", strconv.Itoa(n))
	}
	seed := flag.Lookup("rapid.seed").Value.(flag.Getter).Get().(uint64)
	// rapid derives the seed of each case by adding a small number to this one.
	setFlag("rapid.seed", strconv.FormatUint(seed+round<<32, 10))
	release := sync.OnceFunc(func() {
		setFlag("rapid.seed", strconv.FormatUint(seed, 10))
		setFlag("rapid.checks", configured)
		flags.Unlock()
	})
	defer release()
	rapid.Check(t, func(t *rapid.T) {
		release()
		property(t)
	})
}

func setFlag(name, value string) {
	if err := flag.Lookup(name).Value.Set(value); err != nil {
		panic(err)
	}
}
