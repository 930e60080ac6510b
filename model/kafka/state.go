package kafka

import (
	"mc/model/kafka/internal/protocol"
	"mc/model/kafka/internal/reduce"
)

// State is one partition on the controller and all brokers, with the messages in flight. An
// invariant of the Kafka model takes a *State. Most invariants need only the first three fields:
//
//	Controller Controller          the authoritative metadata
//	Brokers    [MaxBrokers]Broker  by index; only the first Protocol.Brokers elements are in use
//	Ghosts     Ghosts              past events, such as commits and acknowledgments
//	Used       Used                the number of faults and other bounded events so far
//	Alter      Alter               an AlterPartition request whose sender has stopped;
//	                               with alter_requests=one, the request of any broker
//	Published  [16]News            superseded metadata by partition epoch, with metadata=any-newer
//	Outlived   [Capacity]Wait      at index i, record i+1's request that waits on a former leader
//	Reader     Reader              the polling consumer
//	Txn        Txn                 the transaction coordinator's state
//	Markers    Values              the records that are transaction markers
//	Tier       Tier                the remote log of tiered storage
//	Asked      Asked               memory for user-written predicates
//
// The method WaitingAt(b) returns the acks=all requests that wait on broker b, from any leader
// epoch. InTier(b, offset) returns the record that broker b would read from tiered storage, if any.
type State = protocol.State

// Controller is the authoritative metadata of the partition and the brokers. Brokers learn of its
// changes in later steps. Its fields are:
//
//	Leader        Node                     the current leader, or Nobody if the partition is offline
//	Epoch         Epoch                    the current leader epoch
//	Version       Known[PartitionEpoch]    the current partition epoch
//	Isr           Set                      the in-sync replicas
//	Elr           Set                      the eligible leader replicas (KIP-966)
//	LastKnown     Set                      the last known ELR, or the last known leader
//	Fenced        Set                      the brokers without a session
//	ShuttingDown  Set                      the brokers in controlled shutdown
//	Offline       Set                      the replicas whose log directory has failed
//	Incarnations  [MaxBrokers]Incarnation  the broker epoch that each broker has registered
//	MinIsr        uint8                    0 until changed; use Protocol.ControllerMinIsr
//	Removed       Set                      the brokers outside the replica assignment
//	Adding        Set                      the replicas that a reassignment is adding
//	Removing      Set                      the replicas that a reassignment is removing
//	Order         uint8                    the order of the assignment; use Protocol.Assignment
//	Decided       Decided                  a deposed controller's unwritten election
type Controller = protocol.Controller

// Broker is one replica of the partition, and what its broker believes about the partition. Those
// beliefs can be out of date, so two brokers can both act as leader. Fields that the broker's role
// does not use are zero, except that Request and Response can outlast a change of role.
//
// Every replica has these fields:
//
//	Role        Role    Leader, Follower, Idle or Stopped
//	Leader      Node    the leader in the metadata that the broker has applied
//	Epoch       Epoch   the leader epoch in that metadata
//	Log         Log     the records and the LEO
//	HW          Offset  the high watermark
//	Start       Offset  the log start offset
//	Cache       Cache   the leader epoch cache; use Protocol.CacheOf
//	Checkpoint  Offset  the high watermark on disk
//	Flushed     Offset  records below this offset survive a power failure
//	Clean       bool    the clean-shutdown file exists
//	Boot        Boot    the progress of a restart
//	MinIsr      uint8   0 until the broker learns of a change; use Protocol.KnownMinIsr
//	Gone        Set     the brokers outside the assignment, as far as this broker knows
//
// A leader also has these:
//
//	Version     Known[PartitionEpoch]  the partition epoch that the leader knows
//	Isr         Set                    the ISR that the controller last confirmed
//	Change      Change                 the ISR change that the controller has not confirmed
//	Request     Alter                  the AlterPartition request; use Protocol.Request
//	Remotes     [MaxBrokers]Remote     the leader's view of each follower
//	EpochStart  Offset                 the LEO when the leader epoch began
//	Waiting     Values                 the acks=all requests that wait for a response
//	NewsDue     bool                   Version came in an AlterPartition response, and the
//	                                   metadata update with that epoch has not arrived yet
//
// A follower also has these:
//
//	Response    Response  the leader's response that is in flight to this follower
//	Truncating  bool      the follower must send OffsetsForLeaderEpoch before it fetches
//
// The other fields serve particular features, faults and bugs:
//
//	StartOnDisk    Offset         the log start offset on disk
//	Local          Offset         the local log start offset in tiered storage, if above Start
//	Dir            Directory      the health of the log directory
//	StopReplica    Known[Epoch]   the leader epoch of a StopReplica request in flight
//	Failed         Set            the leaders whose fetcher thread on this broker has died;
//	                              the broker itself if only this partition has failed
//	Sessions       Set            the leaders with which a fetch session is open (KAFKA-9338)
//	Starved        Set            the leaders that fail this broker's whole fetches (KAFKA-5758)
//	Reading        Known[Offset]  the end of an unfinished consumer read (KAFKA-9807)
//	NoHW           bool           the high watermark is -1 (KAFKA-3978)
//	EpochForgot    bool           the next fetch omits the last fetched epoch (KAFKA-15510)
//	RecoveryPoint  Offset         where log recovery starts (KAFKA-10101)
//	IndexTorn      bool           the time index is corrupt (KAFKA-10471)
//	HalfAt         Known[Offset]  the offset of a record that a failed append left (KAFKA-10778)
//	HalfRecord     Record         the record at HalfAt
//	Half           uint8          1 plus the acks of a written record that the LEO does not
//	                              include yet, or 0 (KAFKA-2477)
//
// The method Down reports whether the broker's process is stopped. LocalStart returns the first
// offset on the broker's own disk.
type Broker = protocol.Broker

// Role is the part that a broker believes it plays in the partition: [Idle], [Follower], [Leader]
// or [Stopped].
type Role = protocol.Role

// Log is a sequence of records, such as one replica's copy of the partition. Its fields are:
//
//	End      Offset            the LEO: the offset of the next record
//	Records  [Capacity]Record  the records by offset; zero where the log has no record
//
// The method LeadsFrom(e) returns the first offset whose record has leader epoch e or later, or End
// if there is none. String returns text such as "[r1@e0, r2@e1]".
type Log = protocol.Log

// Record is one entry of a [Log]. Its method Value returns the record's ID, and Epoch returns the
// leader epoch in which the record was appended. String returns both, as in "r1@e0". Records can be
// compared with ==. The zero Record stands for an offset without a record.
type Record = protocol.Record

// Value is the ID of a record, which stands for the record's payload. The nth record that is
// produced has ID n, and prints as "r1", "r2" and so on. Transaction markers count as records.
type Value = protocol.RecordID

// Values is a set of record IDs, in which bit n stands for ID n. Its method Has(v) reports whether
// the [Value] v is a member.
type Values = protocol.RecordSet

// Offset is a position in a log, starting at 0. An LEO or a high watermark is exclusive: a high
// watermark of 2 covers the records at offsets 0 and 1.
type Offset = protocol.Offset

// Epoch is a leader epoch: a number that starts at 0 and increases with every change of leader. It
// also increases with some changes of the ISR or the assignment. A deposed controller's write can
// repeat or lower the controller's epoch (KAFKA-6082).
type Epoch = protocol.LeaderEpoch

// PartitionEpoch is the version of the partition's metadata. It increases with every change of the
// leader, the ISR or the assignment. ZooKeeper mode calls it zkVersion, and the state's fields call
// it Version.
type PartitionEpoch = protocol.PartitionEpoch

// Incarnation is a broker epoch: a number that increases each time a broker registers with the
// controller. It distinguishes a restarted broker from its earlier process. It stays 0 if leaders
// write the ISR to ZooKeeper.
type Incarnation = protocol.BrokerEpoch

// Node is a broker's ID: 1 is b1, 2 is b2, and 0 is [Nobody]. Its method Index returns the broker's
// index in State.Brokers, or -1 for Nobody. [NodeOf] is the inverse. String returns the broker's
// name.
type Node = protocol.BrokerID

// Set is a set of brokers, in which bit b stands for the broker with index b. Use [Of] to make a
// set, and the operators |, & and &^ to combine sets. Its methods are:
//
//	Has(b int) bool      reports whether the broker with index b is a member
//	Len() int            returns the number of members
//	Subset(y Set) bool   reports whether every member is also in y
//	List() ReplicaList   returns the members in ascending order
//	String() string      returns text such as "{b1, b3}"
type Set = protocol.BrokerSet

// ReplicaList is an ordered list of distinct brokers, such as a replica assignment. It is an array
// of [MaxBrokers] elements of type [Node], padded with [Nobody]. Its methods are:
//
//	Len() int                             returns the number of brokers
//	Set() Set                             returns the brokers as a set
//	Only(keep Set) ReplicaList            returns the brokers that are in keep, in the same order
//	Append(more ReplicaList) ReplicaList  returns the list followed by the new brokers of more
//	Ascending() bool                      reports whether the list is sorted by ID
type ReplicaList = protocol.ReplicaList

// Cache is a replica's leader epoch cache (KIP-101): the offset at which each leader epoch starts
// in the log. [Protocol.CacheOf] returns a broker's cache. In each method, the Boolean result is
// false if the cache has no such entry:
//
//	Start(e Epoch) (Offset, bool)  returns the offset at which epoch e starts
//	Latest() (Epoch, bool)         returns the largest epoch
//	Floor(e Epoch) (Epoch, bool)   returns the largest epoch that is at most e
type Cache = protocol.EpochCache

// Remote is what a leader has recorded about one follower, in Broker.Remotes. It can lag behind the
// follower's real state. Its fields are:
//
//	End          Known[Offset]  the follower's last fetch offset; unknown until it fetches
//	Incarnation  Incarnation    the follower's broker epoch in that fetch
//	LeaderEnd    Known[Offset]  the leader's LEO at that fetch
//	CaughtUp     bool           the follower caught up within replica.lag.time.max.ms
type Remote = protocol.FollowerState

// Change is a change of the ISR that a leader has requested, and that the controller has not
// confirmed yet. A leader has at most one, in Broker.Change. Its fields are:
//
//	Kind     ChangeKind  Expand, Shrink, ExpandDecided, or NoChange if nothing is pending
//	Brokers  Set         the replicas that join or leave the ISR
type Change = protocol.IsrChange

// ChangeKind says whether a pending [Change] adds replicas to the ISR or removes them. Its values
// are [NoChange], [Expand], [Shrink] and [ExpandDecided].
type ChangeKind = protocol.IsrChangeKind

// Alter is an AlterPartition request, with which a leader asks the controller to change the ISR
// (KIP-497). Once the controller has handled the request, the same value holds the response.
// A response can have zero in Version, Isr, Sender and Incarnations. [Protocol.Request] returns a
// broker's request. The fields are:
//
//	Progress      Stage                  where the request or the response is now
//	From          Node                   the sender; Nobody while stored in Broker.Request
//	Epoch         Epoch                  the sender's leader epoch
//	Version       Known[PartitionEpoch]  the sender's partition epoch; if Accepted, the new one
//	Isr           Set                    the requested ISR; if Accepted, the controller's new ISR
//	Answer        Answer                 the controller's decision
//	Sender        Incarnation            the sender's broker epoch
//	Incarnations  [MaxBrokers]Known[Incarnation]
//	                                     the broker epoch in each member's last fetch (KIP-903)
type Alter = protocol.AlterPartitionRequest

// Stage is the progress of an AlterPartition request; see [Alter]. Its values are [Nothing],
// [Requested], [Answered] and [Lost].
type Stage = protocol.RequestStage

// Answer is the controller's decision on an AlterPartition request; see [Alter]. Its values are
// [NoAnswer], [Accepted], [Ineligible], [StaleRequest] and [NewLeaderEpoch].
type Answer = protocol.AlterPartitionResult

// Response is a leader's response that a follower has not processed yet, in Broker.Response. Most
// responses answer a Fetch request. The fields are:
//
//	Kind     ResponseKind      the type of response; NoResponse if none is in flight
//	Records  [Capacity]Record  the fetched records, from index 0; Carried() returns them as a slice
//	HW       Offset            the leader's high watermark
//	Start    Offset            the leader's log start offset
//	Epoch    Known[Epoch]      for truncation: the leader epoch that ends at End on the leader;
//	                           for a fetch that may wait at the leader: the leader's epoch
//	End      Offset            the end offset of Epoch; for OutOfRange, the leader's LEO
//	Asked    Offset            the fetch offset of the request
//	From     Node              the leader that got the request
//
// Asked and From are set only in versions in which a response can outlive its leader epoch.
type Response = protocol.Response

// ResponseKind is the type of a [Response], or the follow-up work that a follower has pending after
// a response. See [NoResponse] for the values.
type ResponseKind = protocol.ResponseKind

// News is a metadata update: one version of the partition's metadata, as the controller publishes
// it. ZooKeeper mode sends it in a LeaderAndIsr request. State.Published keeps superseded versions
// for brokers that apply them late.
//
// The fields Leader, Epoch, Version, Isr, MinIsr and Removed are copies of those in [Controller].
type News = protocol.PartitionMetadata

// Boot is the progress of a broker's restart, which takes several steps with the constant
// restart=in-steps. Its values are [InService], [Starting] and [Registered].
type Boot = protocol.BootStage

// Directory is the health of the log directory that holds a replica. Its values are [DirWorks],
// [DirFailed] and [DirTold].
type Directory = protocol.LogDirState

// Decided is a leader election that a deposed controller has decided, but has not written to
// ZooKeeper yet (KAFKA-6082). Its fields are:
//
//	Leader  Node   the chosen leader, or Nobody if no such election is pending
//	Epoch   Epoch  the new leader epoch
//	Isr     Set    the ISR to write
type Decided = protocol.PendingElection

// Wait is an acks=all Produce request that still waits on a broker that has lost leadership
// (KAFKA-2960). Its method At returns that broker, and End returns the offset that the broker's
// high watermark must reach. The zero Wait stands for no request.
type Wait = protocol.DelayedProduce

// sequence is the result of a sequence number check.
type sequence = protocol.SequenceCheck

// Reader is the consumer that polls the partition and keeps its position between fetches. It exists
// with the constant consumer=on. Its fields are:
//
//	Position  Offset  the next offset to read
//	From      Node    the preferred read replica (KIP-392), or Nobody to read from the leader
type Reader = protocol.Consumer

// Txn is the transaction coordinator's state for the model's one transactional producer. Its values
// are [NoTransaction], [Ongoing] and [Completing].
type Txn = protocol.TransactionState

// Tier is the remote log of tiered storage (KIP-405). Its one field, Segments [2][Capacity]Record,
// lists the uploaded segments in upload order. A segment holds its records at their offsets, and is
// zero elsewhere. Segments from different leaders can overlap.
type Tier = protocol.RemoteLog

// Ghosts holds the history variables, also called ghost variables. They record past events for
// properties to read, and the modeled protocol never reads them. For example, compare Committed
// with a leader's log to detect a lost record. The fields are:
//
//	Committed       Log     the first record committed at each offset; see CommitByAnyLeader
//	Conflict        bool    two leaders committed different records at one offset
//	Deleted         Offset  the highest log start offset of any leader; records below it
//	                        do not count as lost
//	AckedAll        Values  the records acknowledged with acks=all
//	AckedOne        Values  the records acknowledged with acks=1
//	Nacked          Values  the records rejected after the append
//	AfterAppend     bool    a producer got NOT_ENOUGH_REPLICAS_AFTER_APPEND
//	Consumed        Log     the records that consumers have read
//	ReadConflict    bool    consumers read different records at one offset
//	Latest          Offset  the highest offset that ListOffsets has returned to a client
//	LatestWentBack  bool    ListOffsets later returned a lower offset
//	Suspects        Set     the replicas that have not caught up since a power failure
//	                        or a disk replacement; needs track_restarts=on
//
// AckedAll, AckedOne, Nacked and AfterAppend stay zero with the default track_acks=off.
type Ghosts = protocol.History

// Used counts the faults and other bounded events that have occurred so far. Each field is a uint8,
// and the constant on its right is its bound. A counter stays 0 if its event is unbounded, or if
// other bounds already imply that bound.
//
//	Records           records
//	Kills             process_crashes
//	LossyCrashes      power_failures
//	LoadingCrashes    power_failures_during_load
//	CleanStops        controlled_shutdowns
//	Fences            session_expirations
//	Unfences          session_recoveries
//	LagTimeouts       lag_timeouts
//	Elections         planned_elections
//	UncleanElections  unclean_elections
//	AdminElections    admin_unclean_elections
//	Failovers         controller_failovers
//	ControllerErrors  controller_errors
//	LostAnswers       lost_isr_responses
//	MinIsrChanges     min_isr_changes
//	Reassignments     reassignments
//	Cancels           reassignment_cancellations
//	Checkpoints       checkpoints
//	EarlyCheckpoints  early_checkpoints
//	Flushes           flushes
//	HalfAppends       failed_appends
//	DirFailures       dir_failures
//	DiskReplacements  disk_replacements
//	LogSwaps          log_dir_moves
//	FetcherFailures   fetcher_failures
//	Reads             reads
//	ProduceTimeouts   produce_timeouts
//	Retries           retries
//	Markers           transaction_markers
//	Deletes           deletes
//	Retentions        retentions
//	Copies            remote_segment_copies
//
// The method Values returns the ID of the newest record or transaction marker.
type Used = protocol.EventCounts

// Asked is four bytes of the state in which mc lets user-written predicates remember earlier steps.
// The model's actions and built-in properties ignore it, and so should a property in Go.
type Asked = protocol.QueryMemory

// Known is an optional number, for a value that Kafka writes as -1 if it is unknown. The zero value
// is unknown, and [Some] makes a known number. A Known stores the number plus one, so read it
// through its methods and not by conversion:
//
//	Known() bool       reports whether the number is known
//	Value() T          returns the number, which must be known
//	Int() int          returns the number, or -1 if it is unknown
//	Is(v T) bool       reports whether the number is known and equals v
//	AtLeast(v T) bool  reports whether the number is known and is at least v
type Known[T ~uint8] = protocol.Optional[T]

// Some returns the optional number that is known and equals v.
func Some[T ~uint8](v T) Known[T] { return protocol.Some(v) }

// NodeOf returns the ID of the broker with index b. For example, NodeOf(0) is b1.
func NodeOf(b int) Node { return protocol.IDOf(b) }

// Of returns the set that contains only the broker with index b. For example, Of(0)|Of(2) is {b1,
// b3}.
func Of(b int) Set { return protocol.SetOf(b) }

// NewRecord returns the log entry for the record with ID v, appended in leader epoch e.
func NewRecord(e Epoch, v Value) Record { return protocol.NewRecord(e, v) }

// NewWait returns a Produce request that waits on broker at until that broker's high watermark
// reaches end. mc's tests use it to build states.
func NewWait(at Node, end Offset) Wait { return protocol.NewDelayedProduce(at, end) }

// The limits of what a [State] can hold. The constants of a check must stay within them.
const (
	MaxBrokers     = protocol.MaxBrokers     // at most 5 brokers
	Capacity       = protocol.Capacity       // at most 20 records in a log
	MaxLeaderEpoch = protocol.MaxLeaderEpoch // the highest leader epoch is 7
)

// Special values of the state's types.
const (
	// Nobody is the [Node] that stands for no broker, such as the leader of an offline partition.
	Nobody = protocol.NoBroker

	// Unregistered is the [Incarnation] (broker epoch) in a fetch from a broker that has not
	// registered with the controller yet.
	Unregistered = protocol.NoBrokerEpoch

	// Torn is the [Value] of a record that a power failure has corrupted. The record keeps its
	// offset, but cannot be read.
	Torn = protocol.Torn

	// MinusOne is the [Offset] that stands for a high watermark of -1 in a [Response] (KAFKA-3978).
	MinusOne = protocol.InvalidHW
)

// The values of [Role].
const (
	Idle     = protocol.Idle     // the broker runs, but has no metadata for the partition
	Follower = protocol.Follower // the broker believes that it is not the leader
	Leader   = protocol.Leader   // the broker believes that it leads, even if it has been replaced
	Stopped  = protocol.Stopped  // the broker's process is down
)

// The values of [ChangeKind], which describe a leader's pending change of the ISR.
const (
	NoChange = protocol.NoChange // no change is pending
	Expand   = protocol.Expand   // the leader has asked to add a follower
	Shrink   = protocol.Shrink   // the leader has asked to remove followers

	// ExpandDecided means that the leader has chosen a follower to add, but has not built the
	// AlterPartition request yet (KAFKA-15221).
	ExpandDecided = protocol.ExpandUnsent
)

// The values of [Stage], which describe the progress of an AlterPartition request.
const (
	Nothing   = protocol.NoRequest        // no request is outstanding
	Requested = protocol.RequestInFlight  // the request is in flight to the controller
	Answered  = protocol.ResponseInFlight // the response is in flight to the sender
	Lost      = protocol.AwaitingRetry    // the request or its response was lost, and a retry is due
)

// The values of [Answer], which are the controller's decisions on an AlterPartition request.
const (
	NoAnswer = protocol.NoResult // the controller has not decided
	Accepted = protocol.Accepted // the controller has stored the requested ISR

	// Ineligible is the error INELIGIBLE_REPLICA: a member of the requested ISR may not be in the
	// ISR, for example because it is fenced. The leader drops its pending change.
	Ineligible = protocol.IneligibleReplica

	// StaleRequest means that the controller rejected the request as out of date, for example for
	// an old leader epoch or partition epoch. The leader waits for a metadata update.
	StaleRequest = protocol.StaleRequest

	// NewLeaderEpoch means that the controller accepted the request, and that the change started a
	// new leader epoch. The leader waits for a metadata update.
	NewLeaderEpoch = protocol.NewLeaderEpoch
)

// The values of [ResponseKind], which say what a follower has to process next.
const (
	NoResponse = protocol.NoResponse // no response is in flight
	Fetched    = protocol.Fetched    // a successful Fetch response, with or without records
	Diverging  = protocol.Diverging  // a Fetch response that says where the logs diverge (KIP-595)
	OutOfRange = protocol.OutOfRange // the error OFFSET_OUT_OF_RANGE

	// DivergingApplied means that the follower has read a Diverging response, but has not truncated
	// its log yet.
	DivergingApplied = protocol.TruncationPending

	// EpochEnd is an OffsetsForLeaderEpoch response, which says where a leader epoch ends in the
	// leader's log.
	EpochEnd = protocol.EpochEndOffset

	// CutToHW means that the follower is about to truncate its log to its own high watermark.
	CutToHW = protocol.HWTruncationPending

	// AskedLatest means that the follower has requested the leader's LEO after OFFSET_OUT_OF_RANGE,
	// and is about to request the leader's log start offset.
	AskedLatest = protocol.ListOffsetsPending

	// MovedToTier is the error OFFSET_MOVED_TO_TIERED_STORAGE: the leader has the fetch offset only
	// in remote storage.
	MovedToTier = protocol.MovedToTieredStorage
)

// The values of [Boot], which describe the progress of a restart.
const (
	InService  = protocol.InService  // no restart is in progress
	Starting   = protocol.Starting   // the broker has loaded its log, but has not registered
	Registered = protocol.Registered // the broker has registered, but is fenced until it sends a heartbeat
)

// The values of [Directory], which describe a replica's log directory.
const (
	DirWorks  = protocol.DirOnline   // the directory is healthy
	DirFailed = protocol.DirFailed   // the directory has failed, and the controller does not know yet
	DirTold   = protocol.DirReported // the directory has failed, and the controller has marked it offline
)

// OutOfOrder is the result of [Protocol.Sequence] for a record whose sequence number does not
// follow the producer's last one in the log. Kafka's error is OUT_OF_ORDER_SEQUENCE_NUMBER.
const (
	OutOfOrder = protocol.OutOfOrder
)

// The values of [Txn], which are the states of the transaction coordinator.
const (
	NoTransaction = protocol.NoTransaction         // no transaction is open
	Ongoing       = protocol.TransactionOngoing    // the producer is writing a transaction
	Completing    = protocol.TransactionCompleting // the final marker awaits its acknowledgment
)

// The acks setting of a Produce request. These values are the acks argument of the action Produce,
// and of [Protocol.AcceptsAcks].
const (
	AcksAll  = protocol.AcksAll  // acks=all: respond once the high watermark passes the record
	AcksOne  = protocol.AcksOne  // acks=1: respond once the leader has the record
	AcksNone = protocol.AcksNone // acks=0: do not respond
)

// Renaming is a permutation of the brokers, as symmetry reduction uses. Its method Apply(image, s
// *State) sets image to s with the brokers renamed. mc's tests use it to check that properties are
// symmetric.
type Renaming = reduce.Renaming

// NewRenaming returns the permutation that moves the broker with index b to index to[b]. Brokers
// with an index of len(to) or more keep their place.
func NewRenaming(to ...int) *Renaming { return reduce.NewRenaming(to...) }
