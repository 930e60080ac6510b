// Package kafkalog turns the text that Kafka writes into typed events.
//
// A Parser reads log messages. A MetadataReader reads the KRaft metadata log,
// in binary form or as kafka-dump-log prints it. ParseCheckpoint reads the
// checkpoint files of a log directory.
package kafkalog

import "time"

const (
	// NoLeader is the leader of an offline partition.
	NoLeader = -1
	// Unknown is the value of every number that the input does not state.
	Unknown = -2
)

// MetadataTopic is the topic of the KRaft metadata log. Its messages produce
// events like those of any other topic, although Raft replicates it.
const MetadataTopic = "__cluster_metadata"

// Kind says what an event means. The comment on each kind lists the fields
// that it sets. Some Kafka releases omit the fields in parentheses.
type Kind uint8

const (
	// None is a message that matches no template. It may still set Node.
	None Kind = iota
	// Unrecognized resembles a truncation, election or role change but matches
	// no template: (Topic, Partition).
	Unrecognized
	// Notice matches a template but changes no replication state.
	Notice

	// BecomeLeader: LeaderEpoch, Offset (log end offset), HighWatermark, ISR,
	// Adding, Removing, Leader, (PartitionEpoch, TopicID, PreviousLeaderEpoch).
	BecomeLeader
	// BecomeFollower: LeaderEpoch, Offset (log end offset), HighWatermark,
	// (Leader, PartitionEpoch).
	BecomeFollower
	// StayLeader is a metadata update in the same leader epoch: LeaderEpoch,
	// Leader, PartitionEpoch, ISR, Replicas, Adding, Removing, HighWatermark.
	StayLeader
	// StayFollower is like StayLeader, without HighWatermark.
	StayFollower
	// ISRShrink is a leader's proposal: PreviousISR, ISR, HighWatermark, Offset
	// (log end offset).
	ISRShrink
	// ISRUpdated is a change that the controller accepted: ISR, PartitionEpoch.
	ISRUpdated
	// TruncationPlanned is a fetcher's decision, which precedes Truncated or
	// TruncationNoop: Offset, Leader, (HighWatermark, EndOffset as the end of
	// the common epoch on the leader).
	TruncationPlanned
	// Truncated removed the records at and after Offset.
	Truncated
	// TruncationNoop removed nothing: Offset, EndOffset (log end offset).
	TruncationNoop
	// TruncatedBelowHighWatermark: Offset, HighWatermark.
	TruncatedBelowHighWatermark
	// AheadOfLeader says that a follower's log ends at EndOffset, after the
	// leader's log end offset, which is Offset.
	AheadOfLeader
	// LogReset discards the whole log and restarts it at Offset: (EndOffset).
	LogReset
	// HighWatermarkLowered: from HighWatermark to Offset.
	HighWatermarkLowered
	// LogCreated is a new, empty log: Dir, and the topic's settings in Value.
	// See Settings.
	LogCreated
	// LogLoaded is a log found at start-up: Offset (log end offset),
	// StartOffset, Dir, (TopicID).
	LogLoaded
	// HighWatermarkLoaded is the checkpointed HighWatermark, capped at the log
	// end offset.
	HighWatermarkLoaded
	// LogCorrupt says that recovery discarded part of a log: (Offset).
	LogCorrupt
	// LogDeleted says that the broker deletes its replica or sets it aside. In the
	// second case, Value is the path of the -stray folder.
	LogDeleted
	// LogOrphaned says that a starting broker has the log of a partition that the
	// metadata lacks: TopicID, Offset (log end offset), StartOffset, Dir.
	LogOrphaned
	// LogMoved says that a future log replaced the current log.
	LogMoved
	// LogStartMoved: StartOffset.
	LogStartMoved
	// LocalStartMoved says that only tiered storage has the records below StartOffset.
	LocalStartMoved
	// CleaningStarted says that the log cleaner compacts the log.
	CleaningStarted
	// LogEndSeen says that the log reached Offset, as when a segment rolls.
	LogEndSeen
	// ReplicaCreated says that the broker starts to host a partition, which
	// also happens after each restart: TopicID.
	ReplicaCreated

	// TopicCreated: Topic, (TopicID).
	TopicCreated
	// TopicDeleted: Topic or TopicID, or both.
	TopicDeleted
	// PartitionCreated: Leader, LeaderEpoch, ISR, (PartitionEpoch, Replicas,
	// ELR, LastKnownELR, TopicID). A KRaft controller repeats this message and
	// TopicCreated whenever it loads a snapshot or replays the metadata log.
	PartitionCreated
	// PartitionState is like PartitionCreated for an existing partition, as in
	// a metadata snapshot. A ZooKeeper controller gives only Replicas.
	PartitionState
	// PartitionChanged is a controller's change. A KRaft log message sets only
	// the fields that changed, with their Previous fields, and Unclean. A
	// metadata record also sets the unchanged fields that earlier records gave.
	PartitionChanged
	// UncleanElection announces an election: Partition, Topic or TopicID,
	// (Leader, Replicas and the Previous fields).
	UncleanElection
	// ELRCleared: Topic, which is empty for all topics.
	ELRCleared
	// BrokerRegistered: Broker, (BrokerEpoch, Value as the incarnation id).
	BrokerRegistered
	// BrokerUnregistered: Broker.
	BrokerUnregistered
	// BrokerFenced: Broker, (BrokerEpoch).
	BrokerFenced
	// BrokerUnfenced: Broker, (BrokerEpoch).
	BrokerUnfenced
	// ControlledShutdown says that the controller moves leaders off Broker.
	ControlledShutdown
	// ControllerElected says that Broker became the active controller.
	ControllerElected
	// MetadataEmpty says that the active controller starts a new metadata log.
	MetadataEmpty
	// ConfigChanged sets the dynamic setting Name to Value for Topic, for
	// Broker or, with neither, for the cluster. An empty Value deletes it.
	ConfigChanged
	// ConfigReplaced lists all dynamic settings of such a scope. See Settings.
	ConfigReplaced
	// FeatureChanged: Name, Value. The value of metadata.version is a name such
	// as 4.1-IV1 in a log message and a level such as 27 in a metadata record.
	FeatureChanged

	// Starting says that a node starts. One start logs several such messages.
	Starting
	// Started says that start-up is complete.
	Started
	// CleanStart says that Dir has a clean shutdown file.
	CleanStart
	// UncleanStart says that Dir has no clean shutdown file. Older releases
	// also log it for an empty directory.
	UncleanStart
	// EmptyStart says that Dir holds no logs.
	EmptyStart
	// Stopping says that a shutdown begins.
	Stopping
	// Stopped says that a shutdown is complete.
	Stopped
	// LogDirFailed says that Dir is offline.
	LogDirFailed
	// Unreachable says that a connection failed: (Leader, in a fetcher's message).
	Unreachable
	// Version gives the Kafka release in Value. Clients log it too.
	Version
	// ConfigDump precedes continuation lines that ParseSetting reads.
	ConfigDump
	// ClusterID gives the id of the node's cluster in Value.
	ClusterID

	// The remaining kinds are details that only a step-by-step comparison with
	// the model needs. Kafka logs most of them at DEBUG or TRACE level.

	// Appended is a leader's or follower's append of the records from
	// StartOffset to just before EndOffset: Offset (log end offset).
	Appended
	// FetchRecorded says that the leader received a fetch from Broker at Offset.
	FetchRecorded
	// HighWatermarkRaised is a leader's update from HighWatermark to Offset.
	HighWatermarkRaised
	// FetchAppended is a Fetch response with records: Offset (log end offset).
	FetchAppended
	// FetchEmpty is like FetchAppended for a response without records.
	FetchEmpty
	// HighWatermarkFetched gives the leader's HighWatermark in a Fetch response,
	// and the follower's in Offset if it changed.
	HighWatermarkFetched
	// ExpandProposed is an AlterPartition request that adds Broker to the ISR.
	ExpandProposed
	// ShrinkProposed is an AlterPartition request for the brokers in Removing.
	ShrinkProposed
	// ISRResponseIgnored says that the leader discards an AlterPartition response.
	ISRResponseIgnored
	// ProduceCompleted is a logged Produce request: StartOffset, and acks in Value.
	ProduceCompleted
	// BrokerStarting occurs exactly once in each start of a KRaft broker.
	BrokerStarting
	// UnfenceSeen says that the broker learns that it is unfenced.
	UnfenceSeen
	// ShutdownGranted ends a broker's controlled shutdown.
	ShutdownGranted
)

// IsDetail reports whether only a step-by-step comparison with the model needs
// events of this kind.
func (k Kind) IsDetail() bool { return k >= Appended }

// Role is the part of a Kafka process that wrote a message.
type Role uint8

// A combined node writes messages in both roles.
const (
	AnyRole Role = iota
	BrokerRole
	ControllerRole
)

// Event is one log message or metadata record. A value that the input does not
// state is Unknown, "" or nil. An empty list is not nil. Strings and lists do
// not refer to the input, so callers may keep them. Lists are shared between
// events and must not be modified.
type Event struct {
	Kind     Kind
	Template *Template // nil for None, Unrecognized and metadata records

	Node int32 // the node that wrote the message
	Role Role

	Topic     string
	TopicID   string
	Partition int32
	Dir       string // the log directory, without the partition's folder
	// Future marks a copy that is moving between log directories. The log's
	// own messages, such as Truncated, identify that copy only by Dir.
	Future bool

	Leader, LeaderEpoch, PartitionEpoch                         int32
	PreviousLeader, PreviousLeaderEpoch, PreviousPartitionEpoch int32

	Replicas, ISR, ELR, LastKnownELR, Adding, Removing               []int32
	PreviousReplicas, PreviousISR, PreviousELR, PreviousLastKnownELR []int32

	// Unclean says that the new leader was in neither the ISR nor the ELR.
	Unclean bool
	// Recovering says that the input gives the recovery state RECOVERING.
	Recovering bool

	Offset, HighWatermark, StartOffset, EndOffset int64

	Broker      int32 // the broker that the event is about
	BrokerEpoch int64
	Name, Value string
}

// Record is an event from the metadata log.
type Record struct {
	Event
	Time time.Time
	// MetadataOffset is the record's offset in the metadata log, or Unknown.
	// All records of a snapshot have the last offset that the snapshot covers.
	MetadataOffset int64
	Snapshot       bool
	// Elected says that a PartitionChanged record sets the leader, which
	// increments the leader epoch even if the leader stays the same.
	Elected bool
	// AfterGap says that the input lacks part of the metadata log just before
	// this record. ResolveMetadata sets it.
	AfterGap bool
	// Batch numbers the batches of a dump, starting at 1.
	Batch int
	// Legacy marks the fencing records that controllers wrote before metadata
	// version 3.3-IV2.
	Legacy bool

	setsRecovery bool
	raftEpoch    int64 // 0 if unknown
	covered      *offsetRange
}

var emptyEvent = Event{
	Node: Unknown, Partition: Unknown,
	Leader: Unknown, LeaderEpoch: Unknown, PartitionEpoch: Unknown,
	PreviousLeader: Unknown, PreviousLeaderEpoch: Unknown, PreviousPartitionEpoch: Unknown,
	Offset: Unknown, HighWatermark: Unknown, StartOffset: Unknown, EndOffset: Unknown,
	Broker: Unknown, BrokerEpoch: Unknown,
}

// NewEvent returns an event of the given kind that states nothing else.
func NewEvent(kind Kind) Event {
	e := emptyEvent
	e.Kind = kind
	return e
}
