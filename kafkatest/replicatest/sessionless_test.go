package replicatest_test

import (
	"fmt"
	"testing"

	"mc/internal/base/builtin"
	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
	"mc/specs"
)

// sessionless is a design that makes progress in other ways than Kafka.
func sessionless(bug rlog.Bug) rlog.Design {
	return rlog.Design{NoSessions: true, NoELR: true, TimedISR: true, ISRFromMetadata: true, Bug: bug}
}

// traceBugs has the bug of each built-in trace that the sessionless design can have.
var traceBugs = map[string]rlog.Bug{
	"diverging-offset":    rlog.ComparesWithLogEnd,
	"follower-produce":    rlog.FollowerAppends,
	"join-below-hw":       rlog.JoinsBelowHW,
	"kafka-7128":          rlog.JoinsBelowEpochStart,
	"kip-101-truncation":  rlog.NewFollowerTruncatesToHW,
	"kip-279-divergence":  rlog.IgnoresDivergingEpoch,
	"kip-320-old-fetch":   rlog.AcceptsOlderFetch,
	"kip-320-stale-fetch": rlog.NoEpochCheck,
	"maximal-isr":         rlog.IgnoresPendingExpansion,
	"new-leader-hw":       rlog.LowersHW,
	"outdated-expansion":  rlog.KeepsOutdatedRequest,
	"partition-epoch":     rlog.IgnoresVersion,
	"pending-shrink":      rlog.AppliesPendingShrink,
	"second-request":      rlog.SendsSecondRequest,
	"stale-offsets":       rlog.KeepsFollowerOffsets,
	"truncate-earlier":    rlog.TruncatesToLeaderOffset,
	"truncate-replaced":   rlog.DivergesToHW,
	"truncate-tail":       rlog.NeverTruncates,
}

// tracesWithoutBug gives the reason for each other built-in trace.
var tracesWithoutBug = map[string]string{
	"kip-841-fenced-member":  "needs broker sessions",
	"hw-above-log":           "needs a power failure",
	"kip-903-restart":        "needs a power failure",
	"kip-966-last-replica":   "needs a power failure",
	"loss-below-hw":          "needs a power failure",
	"last-leader":            "needs an ELR",
	"min-isr":                "needs an ELR",
	"min-isr-expansion":      "needs an ELR",
	"stale-elr":              "needs an ELR",
	"unclean-elr":            "needs an ELR",
	"truncate-first":         "shows a correct truncation, and has no bug of its own",
	"truncate-learned-epoch": "shows a correct truncation, and has no bug of its own",
	"truncate-to-empty":      "shows a correct truncation, and has no bug of its own",
	"truncate-twice":         "shows a correct truncation, and has no bug of its own",
	"truncate-unknown-epoch": "shows a correct truncation, and has no bug of its own",
}

func TestEveryTraceIsPlantedOrListed(t *testing.T) {
	for name := range builtin.Traces(specs.Files) {
		if (traceBugs[name] == "") == (tracesWithoutBug[name] == "") {
			t.Errorf("%s must be in exactly one of traceBugs and tracesWithoutBug", name)
		}
	}
}

// The traces and schedules must find each bug, so the result depends on no seed. The nodes ignore the optional event Elect.
func TestTracesReachTheirBugWithoutSessions(t *testing.T) {
	testtier.Long(t)
	for name, bug := range traceBugs {
		t.Run(name, func(t *testing.T) {
			config := defaults(sessionless(bug))
			config.New = withoutElect(config.New)
			if !replicatest.FailsWithoutWalks(config) {
				t.Error("no trace or schedule fails")
			}
		})
	}
}

func TestTraceBugsAreCaughtWithEachSeed(t *testing.T) {
	testtier.FullOnly(t)
	for name, bug := range traceBugs {
		for seed := range uint64(6) {
			t.Run(fmt.Sprint(name, "/", seed), func(t *testing.T) {
				config := defaults(sessionless(bug))
				config.Seed = seed
				failsBriefly(t, config)
			})
		}
	}
}

func TestWronglyCachedEpochIsCaught(t *testing.T) {
	testtier.Long(t)
	for _, design := range []rlog.Design{{Bug: rlog.CachesCurrentEpoch}, sessionless(rlog.CachesCurrentEpoch)} {
		config := defaults(design)
		config.New = withoutElect(config.New)
		if !replicatest.FailsWithoutWalks(config) {
			t.Errorf("no trace or schedule fails with %+v", design)
		}
	}
}
