// Package rlog is a replicated log with selectable designs and bugs, on which replicatest is tested.
// It shares no code with examples/replica.
package rlog

import (
	"slices"

	"mc/kafkatest/replicatest"
)

type id = replicatest.ID

// Design selects a variant. The zero Design follows KafkaReplication.tla.
type Design struct {
	// These choices lose no data.
	Batches            bool // A fetch returns all available records.
	EpochLookup        bool // A new follower sends OffsetsForLeaderEpoch before it fetches.
	RefusesBelowMinISR bool
	PeriodicCheckpoint bool // The high watermark reaches the disk only on a tick.
	FlushesEveryWrite  bool
	EpochMarker        bool // A new leader appends a control record.
	NoELR              bool // This design survives no power failure.
	FixedElections     bool // The controller ignores the preferred leader.
	Files              bool // The log is in a real file.
	NoSessions         bool // The controller only replaces a silent leader, which stays in the ISR. This design needs NoELR.
	TimedISR           bool // The leader proposes ISR changes only on a tick.
	TimedHW            bool // The leader moves the high watermark only on a tick.
	ISRFromMetadata    bool // The leader ignores the controller's acceptance.
	WaitsForOutsiders  bool // As in Kafka, only a new offset moves the high watermark, which waits for followers that may join the ISR.
	FailsWaitingWrites bool // The leader rejects the waiting writes when its ISR falls below min ISR.

	Bug Bug
}

// Bug is a planted mistake.
type Bug string

// Bugs has the mistakes that need no particular design.
var Bugs = []Bug{
	NoEpochCheck, LateEpochStart, keepsEpochCache, AcksOnAppend, keepsWaiters, readsUncommitted, AcceptsStaleResponse,
	unlimitedFollowerHW, NoRetry, RevertsAfterRetry, AppliesRepeatedMetadata, ignoresBrokerEpoch, TruncatesOnRestart,
	AcceptsStaleTruncation, ComparesOnlyLogEnd, CachesCurrentEpoch,
}

// The mistakes.
const (
	NoEpochCheck       Bug = "the leader accepts a fetch of any epoch"
	LateEpochStart     Bug = "a follower starts a later epoch one offset too late"
	CachesCurrentEpoch Bug = "a follower caches its current epoch instead of the record's"
	// SkipsEpochRecovery needs Design.Files.
	SkipsEpochRecovery Bug = "a restart does not rebuild the epoch cache"

	keepsEpochCache         Bug = "a truncation keeps the epoch cache"
	AcksOnAppend            Bug = "the leader acknowledges before the commit"
	keepsWaiters            Bug = "a deposed leader keeps its waiting producers"
	readsUncommitted        Bug = "a consumer reads above the high watermark"
	AcceptsStaleResponse    Bug = "a follower accepts a response of an earlier epoch"
	AcceptsStaleTruncation  Bug = "a follower accepts a truncation of an earlier epoch"
	ComparesOnlyLogEnd      Bug = "a follower accepts a truncation of an earlier epoch if its log is unchanged"
	unlimitedFollowerHW     Bug = "a follower does not limit its high watermark"
	NoRetry                 Bug = "the leader does not retry AlterPartition"
	RevertsAfterRetry       Bug = "the leader forgets an expansion whose retry is rejected"
	AppliesRepeatedMetadata Bug = "repeated metadata ends a pending request"
	ignoresBrokerEpoch      Bug = "the controller ignores broker epochs"
	TruncatesOnRestart      Bug = "a restart truncates to the checkpoint"
)

// These mistakes delay a record until the next write.
const (
	NoCommitOnResponse Bug = "the leader does not recompute its high watermark after the controller's response"
	NoCommitOnMetadata Bug = "the leader does not recompute its high watermark after a metadata update within its epoch"
	NoCommitOnFencing  Bug = "the leader does not recompute its high watermark when the controller removes a fenced follower"
	// NoCommitOnElection needs Design.PeriodicCheckpoint.
	NoCommitOnElection Bug = "a new leader does not recompute its high watermark"
)

// These mistakes need a change of min ISR.
const (
	KeepsVersionForMinISR Bug = "the controller accepts a request from a leader with the old min ISR"
	KeepsELRForMinISR     Bug = "the controller keeps the ELR when min ISR changes"
	AppliesMinISRLast     Bug = "the leader applies a new ISR before a new min ISR"
)

// The mistakes of mc's built-in traces.
const (
	ComparesWithLogEnd       Bug = "the leader compares a fetch offset with its log end, and not with the end of the epoch"
	FollowerAppends          Bug = "a follower accepts a write"
	JoinsBelowHW             Bug = "a follower joins the ISR below the high watermark"
	JoinsBelowEpochStart     Bug = "a follower joins the ISR below the start of the leader's epoch"
	NewFollowerTruncatesToHW Bug = "a new follower truncates to its high watermark"
	IgnoresDivergingEpoch    Bug = "the leader compares only offsets to find a divergence"
	AcceptsOlderFetch        Bug = "the leader accepts a fetch of an earlier epoch"
	IgnoresPendingExpansion  Bug = "the high watermark does not wait for a joining follower"
	LowersHW                 Bug = "a new leader lowers its high watermark"
	KeepsOutdatedRequest     Bug = "new metadata does not end a pending request"
	IgnoresVersion           Bug = "the controller accepts a request of any version"
	AppliesPendingShrink     Bug = "the high watermark does not wait for a leaving follower"
	SendsSecondRequest       Bug = "a second request replaces a pending one"
	KeepsFollowerOffsets     Bug = "a leader keeps the follower offsets of an earlier epoch"
	TruncatesToLeaderOffset  Bug = "a follower truncates to the leader's offset, although its own epoch ends earlier"
	NeverTruncates           Bug = "a follower never truncates"
	DivergesToHW             Bug = "a diverging follower truncates to its high watermark"
)

// New is the replicatest.Config.New of a design.
func (d Design) New(env *replicatest.Env) replicatest.Node {
	if env.ID == replicatest.Controller {
		return newController(d, env)
	}
	b := &broker{design: d, env: env}
	b.start()
	return b
}

// These are the messages.
type (
	metadata struct {
		leader         id
		epoch, version int
		minISR         int
		isr, fenced    []id
	}
	register   struct{}
	registered struct{ incarnation int }

	lookup struct{ epoch, lastEpoch int }
	fetch  struct{ incarnation, epoch, offset, lastEpoch int }
	// epochEnd responds to a lookup, and to a fetch from a divergent log.
	epochEnd struct{ leaderEpoch, epoch, offset int }
	records  struct {
		leaderEpoch, offset, hw int
		entries                 []replicatest.Record
	}

	alter struct {
		version      int
		isr          []id
		incarnations map[id]int
	}
	alterResult int
)

const (
	accepted alterResult = iota
	staleVersion
	ineligibleMember
)

func without(ids []id, unwanted ...id) []id {
	return slices.DeleteFunc(slices.Clone(ids), func(b id) bool { return slices.Contains(unwanted, b) })
}

func with(ids []id, more ...id) []id {
	all := slices.Concat(ids, more)
	slices.Sort(all)
	return slices.Compact(all)
}
