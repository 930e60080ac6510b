package kafka

import (
	"iter"

	"mc/model"
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/protocol"
)

// Protocol is the Kafka model's configuration: one version of the protocol, with the bounds of a
// search. [NewProtocol] creates it from the model's constants. Properties call its methods to
// evaluate the same conditions as the model's actions. In those methods, an int parameter is a
// broker's index in State.Brokers.
//
// The exported fields are derived from the constants, and must not be changed. The main ones are:
//
//	Generation  string  the name of the protocol version or release
//	Brokers     int     the number of brokers
//	MinIsr      int     the controller's initial min.insync.replicas
//	Elr         bool    eligible leader replicas are enabled (KIP-966)
//	FenceFetch  bool    a leader rejects a fetch from another leader epoch (KIP-320)
//	Truncation          how a follower truncates its log; see TruncateOnFetch
//	IsrUpdate           how a leader changes the ISR; see ViaAlterPartition
//	TrackAcks           how the model acknowledges writes; see AcksOff
//
// Most other fields select one design or bug in Kafka's history. These commands list them all:
//
//	go doc mc/model/kafka/internal/protocol Protocol
//	go doc mc/model/kafka/internal/protocol Switches
type Protocol protocol.Protocol

// NewProtocol returns the protocol for the values of all constants, which Template.Build returns
// together with the model. It returns an error if the model does not support that combination of
// values.
func NewProtocol(v model.Values) (*Protocol, error) {
	p := catalog.Configure(v)
	return (*Protocol)(p), validate(p, v)
}

func (p *Protocol) impl() *protocol.Protocol { return (*protocol.Protocol)(p) }

// Active returns the replicas that the controller considers available to lead. Those are the
// assigned replicas that are not fenced, shutting down or offline.
func (p *Protocol) Active(c *Controller) Set { return p.impl().ActiveReplicas(c) }

// Replicas returns the assigned brokers, including those that a reassignment is adding or removing.
func (p *Protocol) Replicas(c *Controller) Set { return p.impl().Replicas(c) }

// Staying returns the replicas that will remain once the current reassignment completes. Without a
// reassignment, it returns all replicas.
func (p *Protocol) Staying(c *Controller) Set { return p.impl().TargetReplicas(c) }

// Assignment returns the replicas in the order in which the controller prefers them as leader.
func (p *Protocol) Assignment(c *Controller) ReplicaList { return p.impl().Assignment(c) }

// Retarget returns a copy of c with the assignment that a request to reassign the partition to the
// given replicas would create. The ISR and the leader are unchanged.
func (p *Protocol) Retarget(c Controller, to ReplicaList) Controller { return p.impl().Retarget(c, to) }

// ControllerMinIsr returns min.insync.replicas as the controller knows it.
func (p *Protocol) ControllerMinIsr(c *Controller) int { return p.impl().ControllerMinIsr(c) }

// KnownMinIsr returns min.insync.replicas as a leader knows it.
func (p *Protocol) KnownMinIsr(leader *Broker) int { return p.impl().LeaderMinIsr(leader) }

// MaximalIsr returns a leader's confirmed ISR plus any follower that the leader has asked to add
// (KIP-497). The leader's high watermark waits for every member of this set. With the injected bug
// in the field ShrinkEagerly, the set lacks the followers that the leader has asked to remove.
func (p *Protocol) MaximalIsr(leader *Broker) Set { return p.impl().MaximalIsr(leader) }

// CanRaiseHW returns the high watermark that leader l would compute now, and whether that is above
// its current one. The value of hw is meaningful only if higher is true.
func (p *Protocol) CanRaiseHW(s *State, l int) (hw Offset, higher bool) { return p.impl().NextHW(s, l) }

// HeldBack reports whether leader l's high watermark would wait for follower f even if f is outside
// the maximal ISR. A leader waits for a follower that has recently caught up, so that the follower
// can join the ISR (KAFKA-4485).
func (p *Protocol) HeldBack(s *State, l, f int) bool { return p.impl().WaitsOutsideIsr(s, l, f) }

// MayLag returns the followers in leader l's ISR that can exceed replica.lag.time.max.ms now, so
// that l may remove them from the ISR.
func (p *Protocol) MayLag(s *State, l int) (may Set) { return p.impl().CanLag(s, l) }

// Request returns a pointer to the place in s that holds broker l's AlterPartition request or
// response. With the constant alter_requests=one, all brokers share one place, so first check with
// [Protocol.StageOf] that l has a request.
func (p *Protocol) Request(s *State, l int) *Alter { return p.impl().Request(s, l) }

// StageOf returns the progress of broker l's AlterPartition request, or [Nothing] if l has none.
func (p *Protocol) StageOf(s *State, l int) Stage { return p.impl().RequestStageOf(s, l) }

// HasNews reports whether a metadata update is pending for broker b: the controller's latest
// metadata can reach b, and would change b's state.
func (p *Protocol) HasNews(s *State, b int) bool { return p.impl().HasMetadataUpdate(s, b) }

// CacheOf returns a broker's leader epoch cache. Use it instead of Broker.Cache, because the
// constant epoch_cache=derived makes the model compute the cache from the log.
func (p *Protocol) CacheOf(b *Broker) Cache { return p.impl().EpochCacheOf(b) }

// Entries rebuilds a broker's leader epoch cache from its log. It returns the cache that the broker
// would have after appending all of its records and, if it leads, being elected.
func (p *Protocol) Entries(b *Broker) Cache { return p.impl().RebuildEpochCache(b) }

// FencesFetch reports whether the leader would reject a fetch from follower b because the two are
// in different leader epochs (KIP-320).
func (p *Protocol) FencesFetch(b, leader *Broker) bool { return p.impl().FetchIsFenced(b, leader) }

// AtLeader reports whether follower f's last fetch found no records, and can still be waiting at
// the leader for new ones. Kafka calls that a delayed fetch.
func (p *Protocol) AtLeader(s *State, f int) bool { return p.impl().FetchIsDelayed(s, f) }

// OfAnother reports whether the response in flight to a broker comes from another broker than its
// current leader. The broker can then fetch from the current leader without waiting for that
// response.
func (p *Protocol) OfAnother(b *Broker) bool { return p.impl().ResponseFromOldLeader(b) }

// CutWaits reports whether a broker's pending truncation is blocked by an unfinished append that
// holds the log's lock. That can happen only if a fetcher thread truncates a partition that it no
// longer owns (KAFKA-13207).
func (p *Protocol) CutWaits(b *Broker) bool { return p.impl().TruncationBlocked(b) }

// AsksOn reports whether follower f needs to send a ListOffsets request, and its leader would
// respond. A follower sends that request after OFFSET_OUT_OF_RANGE or
// OFFSET_MOVED_TO_TIERED_STORAGE.
func (p *Protocol) AsksOn(s *State, f int) bool { return p.impl().CanListOffsets(s, f) }

// ToldToStop reports whether broker b is in a controlled shutdown that cannot be aborted. It is
// always false if leaders write the ISR to ZooKeeper, because an expired session then aborts the
// shutdown.
func (p *Protocol) ToldToStop(c *Controller, b int) bool { return p.impl().MustShutDown(c, b) }

// Offline reports whether a broker's replica is offline because its log directory has failed.
func (p *Protocol) Offline(x *Broker) bool { return p.impl().ReplicaOffline(x) }

// KeptStart returns the log start offset that a broker would have after a restart.
func (p *Protocol) KeptStart(b *Broker) Offset { return p.impl().DurableLogStart(b) }

// Retainable returns the offset below which retention may delete a broker's records. That is the
// high watermark, or the LEO before the fix of KAFKA-5634.
func (p *Protocol) Retainable(b *Broker) Offset { return p.impl().RetentionLimit(b) }

// CopiedUpTo returns the offset below which broker b believes that its log is uploaded to tiered
// storage.
func (p *Protocol) CopiedUpTo(s *State, b int) Offset { return p.impl().UploadedEnd(s, b) }

// HWOutOfSight reports whether a leader fails every fetch because its high watermark is below its
// local log, and so only in tiered storage (KAFKA-16452).
func (p *Protocol) HWOutOfSight(leader *Broker) bool { return p.impl().HWOnlyInRemoteLog(leader) }

// Waiting yields the record ID of each acks=all request on broker b that would complete if b's high
// watermark were end.
func (p *Protocol) Waiting(s *State, b int, end Offset) iter.Seq[Value] {
	return p.impl().WaitingBelow(s, b, end)
}

// Sequence checks the sequence number of record v against a log, as a leader does for an idempotent
// producer (KIP-98). A record's ID is its sequence number. The result is [OutOfOrder] unless the
// record follows the log's last one or duplicates a recent one. It is never OutOfOrder for an empty
// log, or without idempotence.
func (p *Protocol) Sequence(log *Log, v Value) sequence { return p.impl().CheckSequence(log, v) }

// RejectsSequence reports whether a leader with this log rejects record v as out of order, even
// after an idempotent producer has tried to recover with a new producer epoch.
func (p *Protocol) RejectsSequence(s *State, log *Log, v Value) bool {
	return p.impl().RejectsSequence(s, log, v)
}

// LastStable returns broker b's last stable offset, below which every transaction has ended.
// Without an open transaction, that is the high watermark.
func (p *Protocol) LastStable(s *State, b int) Offset { return p.impl().LastStableOffset(s, b) }

// UncleanAllowed reports whether unclean.leader.election.enable is in effect.
func (p *Protocol) UncleanAllowed() bool { return p.impl().UncleanElectionEnabled() }

// Assigned returns the replica assignment for a set of unassigned brokers, such as
// Controller.Removed or Broker.Gone. The result is every broker that is not in removed.
func (p *Protocol) Assigned(removed Set) Set { return p.impl().AllBrokers() &^ removed }

// UnderReplicated reports whether any assigned replica is outside the controller's ISR.
func (p *Protocol) UnderReplicated(c *Controller) bool { return !p.Replicas(c).Subset(c.Isr) }

// AcceptsAcks reports whether the model's producers can send requests with this acks setting, which
// is [AcksAll], [AcksOne] or [AcksNone].
func (p *Protocol) AcceptsAcks(acks uint8) bool {
	b := p.impl().Bounds()
	return b.FirstAcks <= acks && acks <= b.LastAcks
}

// AsksRange reports whether the model has separate steps for the ListOffsets requests that a
// follower sends after OFFSET_OUT_OF_RANGE. Otherwise the error response itself carries the
// leader's LEO.
func (p *Protocol) AsksRange() bool { return p.impl().Tracks().ListOffsets }

// KeepsWaits reports whether Produce requests can keep waiting on a broker that has lost leadership
// (KAFKA-2960). Only then does the model use State.Outlived.
func (p *Protocol) KeepsWaits() bool { return p.impl().Tracks().DelayedProduce }

// Transactional reports whether the producer writes transactions.
func (p *Protocol) Transactional() bool { return p.impl().Tracks().Transactions }

// TracksReads reports whether the constant reads lets clients read the log or request its latest
// offset.
func (p *Protocol) TracksReads() bool { return p.impl().Bounds().Reads.Enabled() }

// LoadsUnseen reports whether the constant torn_writes or power_failures_during_load is enabled.
// Those faults leave damaged files, which a broker does not detect if it skips log recovery.
func (p *Protocol) LoadsUnseen() bool {
	return p.TornWrites || p.impl().Bounds().PowerFailuresDuringLoad.Enabled()
}

// LossyCrashes returns the constant power_failures, which limits the power failures of running
// brokers in a trace. It does not include power_failures_during_load.
func (p *Protocol) LossyCrashes() int { return int(p.impl().Bounds().PowerFailures.Limit) }

// LosesStoredRecords reports whether power_failures or disk_replacements allows a fault in which a
// broker loses records that it has stored. It ignores power_failures_during_load.
func (p *Protocol) LosesStoredRecords() bool {
	b := p.impl().Bounds()
	return b.PowerFailures.Enabled() || b.DiskReplacements.Enabled()
}

// SessionsLeft returns how many more broker sessions the bound session_expirations allows to expire
// after state s.
func (p *Protocol) SessionsLeft(s *State) int {
	return int(p.impl().Bounds().SessionExpirations.Limit) - int(s.Used.Fences)
}

// UncleanPossible reports whether the controller or an operator can start an unclean election.
func (p *Protocol) UncleanPossible() bool {
	return p.UncleanAllowed() || p.impl().Bounds().AdminUncleanElections.Enabled()
}

// UncleanUsed reports whether an unclean election may have occurred before s.
// The result is exact only if the state counts unclean elections.
func (p *Protocol) UncleanUsed(s *State) bool {
	if p.impl().Bounds().UncleanElections.Counted {
		return s.Used.UncleanElections|s.Used.AdminElections > 0
	}
	return p.UncleanAllowed() || s.Used.AdminElections > 0
}
