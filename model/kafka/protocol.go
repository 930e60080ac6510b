package kafka

import (
	"iter"

	"mc/model"
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/protocol"
)

// Protocol is one version of Kafka's protocol with the bounds of a search. Properties use
// its methods to evaluate the same conditions as the actions.
type Protocol protocol.Protocol

// NewProtocol returns the protocol for resolved constants.
func NewProtocol(v model.Values) (*Protocol, error) {
	p := catalog.Configure(v)
	return (*Protocol)(p), validate(p, v)
}

func (p *Protocol) impl() *protocol.Protocol { return (*protocol.Protocol)(p) }

// Active returns the replicas that the controller considers available to lead.
func (p *Protocol) Active(c *Controller) Set { return p.impl().ActiveReplicas(c) }

// Replicas returns the assigned brokers, including those that a reassignment is adding or removing.
func (p *Protocol) Replicas(c *Controller) Set { return p.impl().Replicas(c) }

// Staying returns the replicas that will remain once the reassignment completes.
func (p *Protocol) Staying(c *Controller) Set { return p.impl().TargetReplicas(c) }

// Assignment returns the replicas in the order in which the controller prefers them as leader.
func (p *Protocol) Assignment(c *Controller) ReplicaList { return p.impl().Assignment(c) }

// Retarget returns c with the assignment that a reassignment request creates.
func (p *Protocol) Retarget(c Controller, to ReplicaList) Controller { return p.impl().Retarget(c, to) }

// ControllerMinIsr returns min.insync.replicas as the controller knows it.
func (p *Protocol) ControllerMinIsr(c *Controller) int { return p.impl().ControllerMinIsr(c) }

// KnownMinIsr returns min.insync.replicas as a leader knows it.
func (p *Protocol) KnownMinIsr(leader *Broker) int { return p.impl().LeaderMinIsr(leader) }

// MaximalIsr returns a leader's ISR plus any follower that it has asked to add.
func (p *Protocol) MaximalIsr(leader *Broker) Set { return p.impl().MaximalIsr(leader) }

// CanRaiseHW returns the high watermark that leader l would compute now, and whether it is higher.
func (p *Protocol) CanRaiseHW(s *State, l int) (hw Offset, higher bool) { return p.impl().NextHW(s, l) }

// HeldBack reports whether leader l's high watermark waits for follower f outside the maximal ISR.
func (p *Protocol) HeldBack(s *State, l, f int) bool { return p.impl().WaitsOutsideIsr(s, l, f) }

// MayLag returns the ISR members that leader l can find out of sync.
func (p *Protocol) MayLag(s *State, l int) (may Set) { return p.impl().CanLag(s, l) }

// Request returns the slot for broker l's AlterPartition request.
func (p *Protocol) Request(s *State, l int) *Alter { return p.impl().Request(s, l) }

// StageOf returns the progress of broker l's AlterPartition request.
func (p *Protocol) StageOf(s *State, l int) Stage { return p.impl().RequestStageOf(s, l) }

// HasNews reports whether a metadata update can reach broker b and change it.
func (p *Protocol) HasNews(s *State, b int) bool { return p.impl().HasMetadataUpdate(s, b) }

// CacheOf returns a broker's epoch cache, whether the state stores it or derives it.
func (p *Protocol) CacheOf(b *Broker) Cache { return p.impl().EpochCacheOf(b) }

// Entries returns the epoch cache that a broker has after appending its whole log.
func (p *Protocol) Entries(b *Broker) Cache { return p.impl().RebuildEpochCache(b) }

// FencesFetch reports whether the leader rejects the follower's fetch for its leader epoch.
func (p *Protocol) FencesFetch(b, leader *Broker) bool { return p.impl().FetchIsFenced(b, leader) }

// AtLeader reports whether follower f's empty fetch can still be waiting at its leader.
func (p *Protocol) AtLeader(s *State, f int) bool { return p.impl().FetchIsDelayed(s, f) }

// OfAnother reports whether a broker's pending response comes from a former leader.
func (p *Protocol) OfAnother(b *Broker) bool { return p.impl().ResponseFromOldLeader(b) }

// CutWaits reports whether a truncation waits for an append that holds the log's lock.
func (p *Protocol) CutWaits(b *Broker) bool { return p.impl().TruncationBlocked(b) }

// AsksOn reports whether follower f needs to send ListOffsets and its leader would respond.
func (p *Protocol) AsksOn(s *State, f int) bool { return p.impl().CanListOffsets(s, f) }

// ToldToStop reports whether broker b is in a controlled shutdown that it cannot leave.
func (p *Protocol) ToldToStop(c *Controller, b int) bool { return p.impl().MustShutDown(c, b) }

// Offline reports whether a broker has lost its replica with its log directory.
func (p *Protocol) Offline(x *Broker) bool { return p.impl().ReplicaOffline(x) }

// KeptStart returns the log start offset that a broker would have after a restart.
func (p *Protocol) KeptStart(b *Broker) Offset { return p.impl().DurableLogStart(b) }

// Retainable returns the offset up to which retention can delete a log.
func (p *Protocol) Retainable(b *Broker) Offset { return p.impl().RetentionLimit(b) }

// CopiedUpTo returns the offset below which broker b believes that its log is uploaded.
func (p *Protocol) CopiedUpTo(s *State, b int) Offset { return p.impl().UploadedEnd(s, b) }

// HWOutOfSight reports whether a leader fails every fetch because its high watermark is not local.
func (p *Protocol) HWOutOfSight(leader *Broker) bool { return p.impl().HWOnlyInRemoteLog(leader) }

// Waiting yields the Produce requests on broker b that a high watermark of end would complete.
func (p *Protocol) Waiting(s *State, b int, end Offset) iter.Seq[Value] {
	return p.impl().WaitingBelow(s, b, end)
}

// Sequence checks record v's sequence number against a log.
func (p *Protocol) Sequence(log *Log, v Value) sequence { return p.impl().CheckSequence(log, v) }

// RejectsSequence reports whether a leader with this log rejects record v as out of order, even
// after an idempotent producer has tried to recover with a new producer epoch.
func (p *Protocol) RejectsSequence(s *State, log *Log, v Value) bool {
	return p.impl().RejectsSequence(s, log, v)
}

// LastStable returns broker b's last stable offset.
func (p *Protocol) LastStable(s *State, b int) Offset { return p.impl().LastStableOffset(s, b) }

// UncleanAllowed reports whether unclean.leader.election.enable is in effect.
func (p *Protocol) UncleanAllowed() bool { return p.impl().UncleanElectionEnabled() }

// Assigned returns the brokers that are not in removed.
func (p *Protocol) Assigned(removed Set) Set { return p.impl().AllBrokers() &^ removed }

// UnderReplicated reports whether any replica is outside the ISR.
func (p *Protocol) UnderReplicated(c *Controller) bool { return !p.Replicas(c).Subset(c.Isr) }

// AcceptsAcks reports whether producers use this acks setting.
func (p *Protocol) AcceptsAcks(acks uint8) bool {
	b := p.impl().Bounds()
	return b.FirstAcks <= acks && acks <= b.LastAcks
}

// AsksRange reports whether an out-of-range follower sends ListOffsets requests in separate steps.
func (p *Protocol) AsksRange() bool { return p.impl().Tracks().ListOffsets }

// KeepsWaits reports whether Produce requests can keep waiting on a former leader.
func (p *Protocol) KeepsWaits() bool { return p.impl().Tracks().DelayedProduce }

// Transactional reports whether the producer writes transactions.
func (p *Protocol) Transactional() bool { return p.impl().Tracks().Transactions }

// TracksReads reports whether consumer reads can occur.
func (p *Protocol) TracksReads() bool { return p.impl().Bounds().Reads.Enabled() }

// LoadsUnseen reports whether a broker can skip log recovery after a power failure.
func (p *Protocol) LoadsUnseen() bool {
	return p.TornWrites || p.impl().Bounds().PowerFailuresDuringLoad.Enabled()
}

// LossyCrashes returns the maximum number of power failures.
func (p *Protocol) LossyCrashes() int { return int(p.impl().Bounds().PowerFailures.Limit) }

// LosesStoredRecords reports whether a power failure or a disk replacement can occur.
func (p *Protocol) LosesStoredRecords() bool {
	b := p.impl().Bounds()
	return b.PowerFailures.Enabled() || b.DiskReplacements.Enabled()
}

// SessionsLeft returns how many more sessions can expire.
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
