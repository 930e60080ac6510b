package replicatest

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/english"
)

const (
	maxBrokers   = 5
	defaultWalks = 3000
)

// Config describes the code that [Check] tests, and the faults that the code must survive. Only New
// is required.
//
// A run is one sequence of events on a new cluster. In every run, sessions can expire, followers
// can lag, an operator can request elections, and fetch responses can be lost.
type Config struct {
	// New returns a node of a healthy cluster with empty logs: every broker is in the ISR, and one
	// is the leader. For the controller, it must call [Env.Publish]. Each broker gets that metadata
	// before the first step.
	New func(*Env) Node

	// Brokers is the number of replicas, from 2 to 5. The default is 3.
	Brokers int

	// MinISR lists the values of min.insync.replicas to check; see [Env.MinISR]. The default is 2
	// and 1. Crashes and power failures occur only in runs that start with the first value.
	MinISR []int

	// MinISRChanges is the maximum number of [SetMinISR] events in a run. Each event selects
	// another value of MinISR. A run with such an event has no power failure.
	MinISRChanges int

	// Crashes is the maximum number of process crashes in a run without a power failure. If
	// PowerFailures is larger, it is the maximum instead.
	Crashes int

	// PowerFailures limits the total of power failures and crashes in a run that has a power
	// failure. With eligible leader replicas, Kafka survives a total of min ISR minus 1.
	PowerFailures int

	// FlushesEveryWrite says that a power failure loses no record. Power failures still occur.
	// Without this field, a check with PowerFailures fails unless one of them loses a record.
	FlushesEveryWrite bool

	// NoLateFetches says that the call of a [Fetch] event and its response arrive at once or never,
	// and that every other call between brokers arrives at once and keeps its response.
	NoLateFetches bool

	// NoControllerTimeouts says that a call to the controller and its response are never lost.
	NoControllerTimeouts bool

	// Skip names the properties that the design does not promise, such as
	// "every-hw-within-running-isr".
	Skip []string

	// Traces lists files with traces of mc's Kafka model, in Go or in TLA+. Check runs their events
	// on your nodes before the built-in traces.
	Traces []string

	// Walks is the number of random walks with the first min ISR. Each other value gets a quarter
	// as many. The default is 3,000.
	Walks int

	// Seed is the seed of the random walks. The same seed gives the same walks.
	Seed uint64

	// Bounds sets the size of the exhaustive search, which must then finish. The default is one
	// record and one fault, or two records and no fault with more than three brokers. If the
	// default needs more than 400,000 states of the cluster or 40,000 states of its nodes, the
	// search has one record and no fault.
	Bounds Bounds

	// NoExhaustiveSearch turns the exhaustive search off, so that only the traces and the random
	// walks run. They do not compare the states of nodes, so they need no [Fingerprinter].
	NoExhaustiveSearch bool
}

// Bounds limits the number of writes and faults in each run of the exhaustive search.
type Bounds struct {
	// Records is the maximum number of writes, up to 8.
	Records int

	// Faults is the maximum total of expired sessions, lag timeouts, requested elections, changes
	// of min ISR, late or lost messages, timeouts, crashes and power failures. A fetch response that
	// is lost at once does not count. Neither does the expired session of a crashed broker.
	Faults int
}

// String describes the bounds in words, such as "1 record and 1 fault".
func (b Bounds) String() string {
	return english.Count(b.Records, "record") + " and " + english.Count(b.Faults, "fault")
}

// withDefaults stops the check if a field is invalid.
func (c Config) withDefaults() Config {
	c.Brokers = cmp.Or(c.Brokers, 3)
	c.Walks = cmp.Or(c.Walks, defaultWalks)
	if len(c.MinISR) == 0 {
		c.MinISR = []int{2, 1}
	}
	switch {
	case c.New == nil:
		stop("Config.New is nil; set it to a function that returns a broker or the controller")
	case c.Brokers < 2 || c.Brokers > maxBrokers:
		stop("Config.Brokers is %d, but must be from 2 to %d", c.Brokers, maxBrokers)
	case slices.Min(c.MinISR) < 1 || slices.Max(c.MinISR) > c.Brokers:
		stop("Config.MinISR is %v, but each value must be from 1 to %d", c.MinISR, c.Brokers)
	case min(c.Crashes, c.PowerFailures, c.MinISRChanges, c.Walks) < 0:
		stop("Config.Crashes, PowerFailures, MinISRChanges and Walks must not be negative")
	case c.MinISRChanges > 0 && slices.Min(c.MinISR) == slices.Max(c.MinISR):
		stop("Config.MinISRChanges needs at least two different values in Config.MinISR, which is %v", c.MinISR)
	case min(c.Bounds.Records, c.Bounds.Faults) < 0 || max(c.Bounds.Records, c.Bounds.Faults) > maxBound:
		stop("Config.Bounds has %v, but each bound must be from 0 to %d", c.Bounds, maxBound)
	case c.NoExhaustiveSearch && c.Bounds != Bounds{}:
		stop("Config has both Bounds and NoExhaustiveSearch; remove one")
	}
	for _, name := range c.Skip {
		if !slices.Contains(skippable(), name) {
			stop("Config.Skip has %q, but can have only %s", name, strings.Join(skippable(), ", "))
		}
	}
	return c
}
