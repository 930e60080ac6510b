package replicatest_test

import (
	"testing"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

func TestStallUntilNextWriteIsCaught(t *testing.T) {
	testtier.Long(t)
	for bug, phrase := range map[rlog.Bug]string{
		rlog.NoCommitOnResponse: "never acknowledges it",
		rlog.NoCommitOnMetadata: "never acknowledges it",
		rlog.NoCommitOnElection: "a consumer can never read it",
	} {
		t.Run(string(bug), func(t *testing.T) {
			config := small(rlog.Design{PeriodicCheckpoint: true, Bug: bug})
			config.MinISR, config.PowerFailures = []int{1}, 0
			fails(t, config, "(commits-without-new-write)", phrase)
			config.Skip = []string{"recovers", "commits-without-lagging"}
			fails(t, config, "(commits-without-new-write)")
			config.Skip = []string{"commits-without-new-write"}
			passes(t, config)
		})
	}
}

func TestLeaderMustNotWaitForFencedFollower(t *testing.T) {
	testtier.Long(t)
	for _, steps := range []string{
		"min-isr 1; produce b1; expire b2; expire b3; learn b1; quiesce hold=b2,b3",
		"min-isr 2; produce b1; replicate b2; replicate b2; expire b3; learn b1; quiesce hold=b3",
	} {
		t.Setenv("MC_STEPS", steps)
		fails(t, small(rlog.Design{WaitsForOutsiders: true, Bug: rlog.NoCommitOnFencing}), "(commits-without-new-write)")
		passes(t, small(rlog.Design{WaitsForOutsiders: true}))
	}
	t.Setenv("MC_STEPS", "")
	fails(t, small(rlog.Design{Bug: rlog.NoCommitOnFencing}), "the built-in schedule last-followers-expire")
}

// A design may buffer records in memory, and rely on a second replica. It then survives a crash only with min ISR 2.
func TestCrashWithMinISROneNeedsAClaim(t *testing.T) {
	testtier.Long(t)
	config := on(func(w *wrapper, _ replicatest.Crash) { w.node.Handle(replicatest.Crash{PowerFailure: true}) }).config()
	config.Crashes, config.PowerFailures = 1, 0
	passes(t, config)
	config.MinISR = []int{1}
	fails(t, config, "kill b")
}

// Kafka leaves r1 waiting after each of these runs.
func TestLeaderMayWaitForJoiningFollower(t *testing.T) {
	for name, steps := range map[string]string{
		"recent member":                "expire b3; reconnect b3; learn b1; produce b1; replicate b2; replicate b2",
		"unfenced before a fetch":      "produce b1; expire b3; learn b1; reconnect b3; learn b1; replicate b2; replicate b2",
		"unfenced before the metadata": "produce b1; replicate b2; replicate b2; expire b3; reconnect b3; learn b1",
		"fenced again":                 "produce b1; expire b3; reconnect b3; learn b1; expire b3; replicate b2; replicate b2",
		"rejected expansion": "shrink b3 leader=b1; alter-partition b1; learn b1; replicate b3; " +
			"produce b1; replicate b2; replicate b2; expire b3; alter-partition b1; answer b1; answer b1",
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("MC_STEPS", steps+"; quiesce hold=b3")
			passes(t, small(rlog.Design{WaitsForOutsiders: true}))
		})
	}
}
