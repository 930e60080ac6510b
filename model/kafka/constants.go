package kafka

import (
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/protocol"
)

// Generations lists the versions of Kafka's replication protocol, oldest first, from
// "hw-truncation" to "kip-966". Each name is a value of the constant "generation".
var Generations = catalog.Generations

// Releases lists the main Kafka releases that the model can reproduce with their bugs, such as
// "3.7". Each element names the protocol version that the release is based on, and the constants
// that differ from that version in the release's default controller mode. [History] determines
// those constants. [Variants] also has the other releases.
var Releases = catalog.Releases

// Variants describes every value of the constant "generation": the protocol versions, and the Kafka
// releases from 0.10.2 on. Use it to resolve a name such as "kip-101" or "3.9".
var Variants = catalog.Variants

// History lists Kafka's bugs and older designs that the model reproduces, each with the releases
// that have it. The model derives the constants of a release from this table.
var History = catalog.History

// Behavior is a row of [History]: a bug or an older design, and the Kafka releases that have it. If
// several rows of one constant match a release, the first one applies. The fields are:
//
//	Constant    string    the model's constant that selects the behavior
//	Value       string    the constant's value in the affected releases
//	Otherwise   string    its value in releases that no row matches
//	Ref         string    the tickets and KIPs
//	Since       string    the first affected release; empty if that precedes 0.10.2
//	Until       []string  the first unaffected release of each branch; empty without a fix
//	Controller  string    the affected controller mode; empty for both
//	Unreleased  bool      no release had Value
//	Only        string    a non-default condition that the bug needs; releases ignore such a row
//	Source      string    the commits or source files that show the behavior
//	Unverified  string    what could not be checked
//	Note        string    any further remark
type Behavior = catalog.Behavior

// The values of the constant "controller", which selects the controller mode of a Kafka release.
const (
	ZooKeeper = catalog.ZooKeeper // "zookeeper": the metadata is stored in ZooKeeper
	KRaft     = catalog.KRaft     // "kraft": the metadata is stored in Kafka's own Raft quorum
)

// Controllers returns the controller modes ([ZooKeeper], [KRaft]) that a Kafka release or a
// protocol version supports, the default first. It returns nil for an unknown name.
func Controllers(release string) []string { return catalog.Controllers(release) }

// Unbounded is the value of the constant lag_timeouts that allows any number of lag timeouts.
const Unbounded = catalog.Unbounded

// Two values of the field Truncation of [Protocol] (the constant truncation), which selects how a
// follower finds the records that its new leader lacks. With the other values, the follower sends
// OffsetsForLeaderEpoch.
const (
	// TruncateToHighWatermark means that the follower truncates its log to its own high watermark,
	// as before KIP-101.
	TruncateToHighWatermark = protocol.TruncateToHighWatermark

	// TruncateOnFetch means that a Fetch response tells the follower where the logs diverge
	// (KIP-595).
	TruncateOnFetch = protocol.TruncateOnFetch
)

// The values of the field IsrUpdate of [Protocol] (the constant isr_update), which selects how a
// leader changes the ISR.
const (
	ViaZooKeeper      = protocol.ViaZooKeeper      // by a conditional write to ZooKeeper
	ViaAlterPartition = protocol.ViaAlterPartition // by a request to the controller (KIP-497)
)

// RecoverNone is the value of the field Recovery of [Protocol] for recovery=none. If both the ISR
// and the ELR are empty, the controller then elects neither the last known leader nor the replica
// with the most complete log.
const (
	RecoverNone = protocol.RecoverNone
)

// HWEither is the value of the field ReplyHW of [Protocol] for fetch_response_hw=either. A Fetch
// response can then carry the high watermark from before or after the leader counted that fetch
// (KAFKA-7104).
const (
	HWEither = protocol.HWEither
)

// CommitByAnyLeader is the value of the field CommitBy of [Protocol] for commit_by=any-leader. A
// record then counts as committed once the high watermark of any leader passes it, even that of a
// leader that has been replaced.
const (
	CommitByAnyLeader = protocol.CommitByAnyLeader
)

// OutOfRangeRetries is the value of the field OutOfRange of [Protocol] for out_of_range=retry. A
// follower whose log is longer than the leader's then fetches again after OFFSET_OUT_OF_RANGE, and
// neither truncates nor halts.
const (
	OutOfRangeRetries = protocol.OutOfRangeRetries
)

// ErrorRetries is the value of the field OnError of [Protocol] for alter_partition_on_error=again.
// A leader then resends an AlterPartition request that fails with a retriable error.
const (
	ErrorRetries = protocol.ErrorRetries
)

// KRaftController is the value of the field MovedBy of [Protocol] for reassigned_by=kraft.
// Reassignments then follow the rules of the KRaft controller, and not those of the ZooKeeper
// controller.
const (
	KRaftController = protocol.KRaftController
)

// Two values of the field Strangers of [Protocol] (the constant unassigned_fetch), which selects
// how a leader handles a fetch from a broker outside the replica assignment. With the third value,
// the leader rejects the fetch for this partition only.
const (
	// UnassignedFetchFailsRequest means that all partitions in the Fetch request fail (KAFKA-5758).
	UnassignedFetchFailsRequest = protocol.UnassignedFetchFailsRequest

	// UnassignedFetchServed means that the leader returns records, but does not track that broker's
	// progress.
	UnassignedFetchServed = protocol.UnassignedFetchServed
)

// Two values of the field TrackAcks of [Protocol] (the constant track_acks), which selects how the
// model acknowledges writes. With the third value, a leader acknowledges an acks=all write in the
// step that advances its high watermark.
const (
	AcksOff      = protocol.AcksOff      // acknowledgments are not modeled
	AcksSeparate = protocol.AcksSeparate // a leader commits a write, and acknowledges it in a later step
)

// Two values of the field Numbers of [Protocol] (the constant counter_normalization), which selects
// whether a search renumbers growing counters to keep the state space finite. With the third value,
// it renumbers only partition epochs.
const (
	// NumbersKept means that this constant renumbers nothing. The constant state_reduction can
	// still make a search renumber partition epochs.
	NumbersKept = protocol.KeepNumbers

	// Sliding means that the search renumbers partition epochs, and also drops the oldest records
	// once every replica's high watermark has passed them.
	Sliding = protocol.SlideLogs
)
