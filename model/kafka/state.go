package kafka

import (
	"mc/model/kafka/internal/protocol"
	"mc/model/kafka/internal/reduce"
)

// The state and its parts. Package internal/protocol documents their fields and methods:
//
//	go doc mc/model/kafka/internal/protocol Broker
type (
	State          = protocol.State                 // one partition on the controller and all brokers
	Controller     = protocol.Controller            // the authoritative metadata
	Broker         = protocol.Broker                // one replica
	Role           = protocol.Role                  // a broker's own view of its part in the partition
	Log            = protocol.Log                   // a replica's records and LEO
	Record         = protocol.Record                // a record's leader epoch and ID
	Value          = protocol.RecordID              // a record's ID
	Values         = protocol.RecordSet             // a set of record IDs
	Offset         = protocol.Offset                // a position in a log
	Epoch          = protocol.LeaderEpoch           // a leader epoch
	PartitionEpoch = protocol.PartitionEpoch        // the version of the leader, ISR and assignment
	Incarnation    = protocol.BrokerEpoch           // a broker epoch
	Node           = protocol.BrokerID              // a broker ID
	Set            = protocol.BrokerSet             // a set of brokers
	ReplicaList    = protocol.ReplicaList           // an ordered list of brokers
	Cache          = protocol.EpochCache            // a leader epoch cache
	Remote         = protocol.FollowerState         // a leader's view of one follower
	Change         = protocol.IsrChange             // a pending ISR change
	ChangeKind     = protocol.IsrChangeKind         // the direction of a Change
	Alter          = protocol.AlterPartitionRequest // an AlterPartition request or response
	Stage          = protocol.RequestStage          // the progress of an Alter
	Answer         = protocol.AlterPartitionResult  // the controller's decision on an Alter
	Response       = protocol.Response              // a response in flight to a follower
	ResponseKind   = protocol.ResponseKind          // the type of a Response
	News           = protocol.PartitionMetadata     // one version of the partition's metadata
	Boot           = protocol.BootStage             // the progress of a restart
	Directory      = protocol.LogDirState           // the health of a log directory
	Decided        = protocol.PendingElection       // a deposed controller's unwritten election
	Wait           = protocol.DelayedProduce        // a Produce request on a former leader
	sequence       = protocol.SequenceCheck         // the result of a sequence number check
	Reader         = protocol.Consumer              // the polling consumer
	Txn            = protocol.TransactionState      // the transaction coordinator's state
	Tier           = protocol.RemoteLog             // remote storage
	Ghosts         = protocol.History               // the history variables that properties read
	Used           = protocol.EventCounts           // the number of bounded events so far
	Asked          = protocol.QueryMemory           // memory for users' predicates
)

// Known is a number that can be unknown.
type Known[T ~uint8] = protocol.Optional[T]

// Some returns the known number v.
func Some[T ~uint8](v T) Known[T] { return protocol.Some(v) }

// NodeOf returns the ID of the broker with index b.
func NodeOf(b int) Node { return protocol.IDOf(b) }

// Of returns the set that contains only the broker with index b.
func Of(b int) Set { return protocol.SetOf(b) }

// NewRecord returns record v as appended in leader epoch e.
func NewRecord(e Epoch, v Value) Record { return protocol.NewRecord(e, v) }

// NewWait returns a request that waits for a broker's high watermark to reach end.
func NewWait(at Node, end Offset) Wait { return protocol.NewDelayedProduce(at, end) }

// The capacity of a State.
const (
	MaxBrokers     = protocol.MaxBrokers
	Capacity       = protocol.Capacity
	MaxLeaderEpoch = protocol.MaxLeaderEpoch
)

// Values that stand for no broker, no broker epoch, a corrupt record and a high watermark of -1.
const (
	Nobody       = protocol.NoBroker
	Unregistered = protocol.NoBrokerEpoch
	Torn         = protocol.Torn
	MinusOne     = protocol.InvalidHW
)

// The values of Role.
const (
	Idle     = protocol.Idle
	Follower = protocol.Follower
	Leader   = protocol.Leader
	Stopped  = protocol.Stopped
)

// The values of ChangeKind.
const (
	NoChange      = protocol.NoChange
	Expand        = protocol.Expand
	Shrink        = protocol.Shrink
	ExpandDecided = protocol.ExpandUnsent
)

// The values of Stage.
const (
	Nothing   = protocol.NoRequest
	Requested = protocol.RequestInFlight
	Answered  = protocol.ResponseInFlight
	Lost      = protocol.AwaitingRetry
)

// The values of Answer.
const (
	NoAnswer       = protocol.NoResult
	Accepted       = protocol.Accepted
	Ineligible     = protocol.IneligibleReplica
	StaleRequest   = protocol.StaleRequest
	NewLeaderEpoch = protocol.NewLeaderEpoch
)

// The values of ResponseKind.
const (
	NoResponse       = protocol.NoResponse
	Fetched          = protocol.Fetched
	Diverging        = protocol.Diverging
	OutOfRange       = protocol.OutOfRange
	DivergingApplied = protocol.TruncationPending
	EpochEnd         = protocol.EpochEndOffset
	CutToHW          = protocol.HWTruncationPending
	AskedLatest      = protocol.ListOffsetsPending
	MovedToTier      = protocol.MovedToTieredStorage
)

// The values of Boot.
const (
	InService  = protocol.InService
	Starting   = protocol.Starting
	Registered = protocol.Registered
)

// The values of Directory.
const (
	DirWorks  = protocol.DirOnline
	DirFailed = protocol.DirFailed
	DirTold   = protocol.DirReported
)

// The values of Sequence.
const (
	OutOfOrder = protocol.OutOfOrder
)

// The values of Txn.
const (
	NoTransaction = protocol.NoTransaction
	Ongoing       = protocol.TransactionOngoing
	Completing    = protocol.TransactionCompleting
)

// The acks argument of the action Produce.
const (
	AcksAll  = protocol.AcksAll
	AcksOne  = protocol.AcksOne
	AcksNone = protocol.AcksNone
)

// Renaming is a permutation of broker names.
type Renaming = reduce.Renaming

// NewRenaming returns the renaming of broker b to to[b]. Brokers beyond to keep their names.
func NewRenaming(to ...int) *Renaming { return reduce.NewRenaming(to...) }
