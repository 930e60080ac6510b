// Package replication checks the guarantees of replicatest on Kafka's own classes. See ../README.md.
package replication

import (
	"flag"
	"os"
	"strings"
	"testing"

	"mc/kafkatest/replicatest"
)

var (
	walks         = flag.Int("walks", 0, "the number of random walks with min ISR 2 (default 3000)")
	seed          = flag.Uint64("seed", 0, "the seed of the random walks")
	minISRChanges = flag.Int("min-isr-changes", 0, "the number of changes of min ISR in a run")
	unchecked     = flag.String("unchecked", "", "comma-separated `properties` to skip")
)

func TestKafka(t *testing.T) {
	release := os.Getenv("MC_KAFKA")
	if release == "" {
		t.Skip("set MC_KAFKA to a release that brokers/build.sh has built")
	}
	t.Run(release, func(t *testing.T) { // Each release has its own saved failures.
		replicatest.Check(t, replicatest.Config{
			New:                startHarness(t, release).newNode,
			Crashes:            2,
			PowerFailures:      1,
			MinISRChanges:      *minISRChanges,
			Skip:               strings.FieldsFunc(*unchecked, func(r rune) bool { return r == ',' }),
			Walks:              *walks,
			Seed:               *seed,
			NoExhaustiveSearch: true, // The state is in another process.
		})
	})
}
