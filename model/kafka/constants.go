package kafka

import (
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/protocol"
)

// Generations are the protocol versions, oldest first.
var Generations = catalog.Generations

// Releases are the presets: Kafka versions as variations of a generation, in their
// default controller mode. History determines their constants.
var Releases = catalog.Releases

// Variants lists the protocol versions and the Kafka releases.
var Variants = catalog.Variants

// History records which Kafka releases have which behavior.
var History = catalog.History

// Behavior is a row of History: a bug or an older design, and the releases that have it.
type Behavior = catalog.Behavior

// The values of the constant "controller".
const (
	ZooKeeper = catalog.ZooKeeper
	KRaft     = catalog.KRaft
)

// Controllers returns the controller modes of a release or generation, the default
// first. It returns nil for an unknown name.
func Controllers(release string) []string { return catalog.Controllers(release) }

// Unbounded is the value of lag_timeouts that means no limit.
const Unbounded = catalog.Unbounded

// The values of Truncation.
const (
	TruncateToHighWatermark = protocol.TruncateToHighWatermark
	TruncateOnFetch         = protocol.TruncateOnFetch
)

// The values of IsrUpdate.
const (
	ViaZooKeeper      = protocol.ViaZooKeeper
	ViaAlterPartition = protocol.ViaAlterPartition
)

// The values of Recovery.
const (
	RecoverNone = protocol.RecoverNone
)

// The values of ReplyHW.
const (
	HWEither = protocol.HWEither
)

// The values of CommitBy.
const (
	CommitByAnyLeader = protocol.CommitByAnyLeader
)

// The values of RangeAnswer.
const (
	OutOfRangeRetries = protocol.OutOfRangeRetries
)

// The values of AfterError.
const (
	ErrorRetries = protocol.ErrorRetries
)

// The values of Mover.
const (
	KRaftController = protocol.KRaftController
)

// The values of StrangerFetch.
const (
	UnassignedFetchFailsRequest = protocol.UnassignedFetchFailsRequest
	UnassignedFetchServed       = protocol.UnassignedFetchServed
)

// The values of TrackAcks.
const (
	AcksOff      = protocol.AcksOff
	AcksSeparate = protocol.AcksSeparate
)

// The values of Numbers.
const (
	NumbersKept = protocol.KeepNumbers
	Sliding     = protocol.SlideLogs
)
