package reduce

import (
	"math/bits"

	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/protocol"
)

// Mask returns a state in which every bit is set that a reachable state can have.
// The search stores only those bits. first is the partition epoch of the initial state.
func Mask(p *protocol.Protocol, first protocol.PartitionEpoch) *protocol.State {
	w := &protocol.State{}
	log := logMask(p)
	end, epoch, node := ones[protocol.Offset](p.MaxLogLength()), ones[protocol.LeaderEpoch](int(p.Bounds().MaxLeaderEpoch)), ones[protocol.BrokerID](p.Brokers)
	version := ones[protocol.Optional[protocol.PartitionEpoch]](MaxPartitionEpoch(p, first))
	for b := range p.Brokers {
		x := &w.Brokers[b]
		x.Log, x.HW = log, end
		x.Cache = cacheMask(p)
		x.Clean = p.Bounds().ControlledShutdowns.Enabled() || p.LoadErrorStopsCleanly && p.Bounds().DirFailures.Enabled()
		x.Role, x.Leader, x.Epoch, x.Version, x.Isr = 3, node, epoch, version, p.AllBrokers()
		if p.IsrUpdate == protocol.ViaAlterPartition {
			x.Change = protocol.IsrChange{Kind: changeMask(p), Brokers: p.AllBrokers() &^ protocol.SetOf(b)}
		}
		maskFollowerStates(p, x, b, end)
		maskResponse(p, x, epoch, end)
		maskOptions(p, x, end)
		maskFiles(p, x, end)
	}
	if p.AnyNewer {
		for v := range min(MaxPartitionEpoch(p, first), protocol.MaxPublished) {
			w.Published[v] = protocol.PartitionMetadata{Leader: node, Epoch: epoch, Version: version,
				MinIsr: ones[uint8](p.Brokers), Isr: p.AllBrokers(), Removed: p.AllBrokers()}
		}
	}
	w.Controller = protocol.Controller{Leader: node, Epoch: epoch, Version: version, Isr: p.AllBrokers(), Fenced: p.AllBrokers()}
	for v := range p.MaxRecordID() {
		if p.Tracks().DelayedProduce {
			w.Outlived[v] = protocol.NewDelayedProduce(node, end)
		}
	}
	if p.Tracks().Transactions {
		w.Txn, w.Markers = protocol.TransactionOngoing|protocol.TransactionCompleting, recordSetMask(p)
	}
	for i := range p.Bounds().RemoteCopies.Limit {
		if p.Tiered {
			w.Tier.Segments[i] = log.Records
		}
	}
	if p.HasReader {
		w.Reader.Position = end
		if p.FetchFromFollower {
			w.Reader.From = node
		}
	}
	maskController(p, &w.Controller)
	maskRequests(p, w, node, epoch, version)
	maskHistory(p, &w.Ghosts, log)
	w.Used.Records = ones[uint8](p.MaxLogLength())
	for i := range catalog.Bounds {
		if e := &catalog.Bounds[i]; e.Bound(p).Counted {
			*e.Counter(&w.Used) = ones[uint8](int(e.Bound(p).Limit))
		}
	}
	return w
}

// ones is the smallest mask of low bits that holds every number up to n.
func ones[T ~uint8](n int) T { return T(1<<bits.Len(uint(n)) - 1) }

// MaxPartitionEpoch bounds the stored value of a partition epoch. It counts every event that
// changes the partition, and one expansion per removal. If lag timeouts are unlimited,
// it allows 31 changes, and an overflow ends the search.
func MaxPartitionEpoch(p *protocol.Protocol, first protocol.PartitionEpoch) int {
	switch {
	case p.Bounds().LagTimeouts.Counted:
	case p.Numbers != protocol.KeepNumbers: // The controller has one epoch, and each broker or orphaned request has two.
		return 2*p.Brokers + 2 + int(first)
	default:
		return 31 + int(first)
	}
	restarts := maxStops(p)
	removals := int(p.Bounds().SessionExpirations.Limit) + int(p.Bounds().LagTimeouts.Limit) + int(p.Bounds().ControlledShutdowns.Limit) + restarts
	if p.RestartInSteps { // Unfencing can cause another election.
		restarts *= 2
	}
	others := restarts + int(p.Bounds().SessionRecoveries.Limit) + int(p.Bounds().PlannedElections.Limit) + int(p.Bounds().MinIsrChanges.Limit) + int(p.Bounds().Reassignments.Limit) +
		int(p.Bounds().ControllerFailovers.Limit) + int(p.Bounds().AdminUncleanElections.Limit)*p.Brokers
	if p.Reassigns { // A removed replica can be added again and rejoin the ISR.
		others += int(p.Bounds().Reassignments.Limit)*(1+2*p.Brokers) + int(p.Bounds().Cancellations.Limit)*(1+p.Brokers)
	}
	return min(1+int(first)+2*removals+others, 255)
}

// maxStops bounds how often a process ends or loses its replica.
func maxStops(p *protocol.Protocol) (n int) {
	for _, b := range []*protocol.Bound{&p.Bounds().Crashes, &p.Bounds().PowerFailures, &p.Bounds().ControlledShutdowns, &p.Bounds().FailedAppends, &p.Bounds().DirFailures, &p.Bounds().DiskReplacements} {
		n += int(b.Limit)
	}
	return n
}

// changeMask omits the kinds of ISR change that cannot occur.
func changeMask(p *protocol.Protocol) protocol.IsrChangeKind {
	if p.SplitExpand || p.Bounds().LagTimeouts.Enabled() {
		return 3
	}
	return protocol.Expand
}

func logMask(p *protocol.Protocol) (log protocol.Log) {
	most := ones[protocol.RecordID](p.MaxLogLength())
	if p.TornWrites {
		most = protocol.Torn
	}
	for o := range p.MaxLogLength() {
		log.Records[o] = protocol.NewRecord(ones[protocol.LeaderEpoch](int(p.Bounds().MaxLeaderEpoch)), most)
	}
	log.End = ones[protocol.Offset](p.MaxLogLength())
	return log
}

func cacheMask(p *protocol.Protocol) (c protocol.EpochCache) {
	if p.DerivedCache || p.Truncation == protocol.TruncateToHighWatermark {
		return c
	}
	for e := range p.Bounds().MaxLeaderEpoch + 1 {
		c[e] = ones[protocol.Optional[protocol.Offset]](p.MaxLogLength() + 1)
	}
	// After a stale or missing truncation, or one that leaves an empty epoch in the cache,
	// records of an older epoch can replace a newer entry.
	stray := !p.DropStaleFetches || p.RemovedPartitionIsCut || !p.CacheTruncOnNoop || p.SkipDivergenceCheck
	if p.RecoveryKeepsEpochZero && p.CacheRepairedOnLoad && p.SwapKeepsEpoch && !p.CacheWithoutBatchEpochs && !stray && !p.KeepsStarts {
		c[0] = protocol.Some(protocol.Offset(0)) // Epoch 0 always starts at offset 0.
	}
	return c
}

func maskFollowerStates(p *protocol.Protocol, x *protocol.Broker, b int, end protocol.Offset) {
	for f := range p.Brokers {
		if f == b {
			continue
		}
		r := &x.Remotes[f]
		r.End = ones[protocol.Optional[protocol.Offset]](p.MaxLogLength() + 1)
		r.CaughtUp = p.HWWaitsForCaughtUp
		if p.HWWaitsForCaughtUp && p.CaughtUpByPreviousFetch {
			r.LeaderEnd = r.End
		}
		if p.Tracks().FollowerBrokerEpochs {
			r.Incarnation = brokerEpochMask(p)
			if p.RestartInSteps {
				r.Incarnation |= protocol.NoBrokerEpoch
			}
		}
	}
}

func brokerEpochMask(p *protocol.Protocol) protocol.BrokerEpoch {
	if !p.Tracks().BrokerEpochs {
		return 0
	}
	if p.HaltsOutOfRange() { // No bound limits how often a broker halts and restarts.
		return 127
	}
	return ones[protocol.BrokerEpoch](maxStops(p))
}

func maskResponse(p *protocol.Protocol, x *protocol.Broker, epoch protocol.LeaderEpoch, end protocol.Offset) {
	r := &x.Response
	r.Kind, r.HW = 1, end
	for i := range min(p.Bounds().FetchRecords, protocol.Offset(p.MaxLogLength())) {
		r.Records[i] = x.Log.Records[0]
	}
	if p.Truncation == protocol.TruncateOnFetch {
		r.Kind, r.Epoch, r.End = 3, ones[protocol.Optional[protocol.LeaderEpoch]](int(p.Bounds().MaxLeaderEpoch)+1), end
		if p.TruncatesInSecondStep() {
			r.Kind = 7
		}
	}
	if p.FetchWaits {
		r.Epoch = ones[protocol.Optional[protocol.LeaderEpoch]](int(p.Bounds().MaxLeaderEpoch) + 1)
	}
	outlive := !p.DropStaleFetches || p.RemovedPartitionIsCut || p.TruncationOfRemovedKillsThread
	if outlive {
		r.From = ones[protocol.BrokerID](p.Brokers)
	}
	if outlive || !p.DropStaleLookups && p.SplitLookup {
		r.Asked = end
	}
	if p.Tracks().ReplicatedLogStart {
		r.Start = end
	}
	if p.Tracks().InvalidHW {
		r.HW = protocol.InvalidHW
	}
	switch {
	case p.Tiered:
		r.Kind = 15
	case p.Tracks().ListOffsets:
		r.Kind = 7
	case p.OutOfRange != protocol.OutOfRangeRetries:
		r.Kind, r.End = r.Kind|3, end
	}
	if p.TruncationOfRemovedKillsThread {
		r.Kind |= 7
	}
	if p.SplitLookup {
		r.Kind, r.Epoch, r.End = r.Kind|7, ones[protocol.Optional[protocol.LeaderEpoch]](int(p.Bounds().MaxLeaderEpoch)+1), end
	}
}

func maskOptions(p *protocol.Protocol, x *protocol.Broker, end protocol.Offset) {
	if p.Tracks().HWCheckpoint {
		x.Checkpoint = end
	}
	if p.Tracks().FlushedOffset {
		x.Flushed = end
	}
	if p.KeepsEpochStart {
		x.EpochStart = end
	}
	if p.Bounds().MinIsrChanges.Enabled() {
		x.MinIsr = ones[uint8](p.Brokers)
	}
	if p.Bounds().Reassignments.Enabled() || p.Reassigns {
		x.Gone = p.AllBrokers()
	}
	if p.Reassigns && p.MovedBy == protocol.ZooKeeperController {
		x.StopReplica = ones[protocol.Optional[protocol.LeaderEpoch]](int(p.Bounds().MaxLeaderEpoch) + 1)
	}
	if p.RestartInSteps {
		x.Boot = protocol.Starting | protocol.Registered
	}
	if p.TrackAcks != protocol.AcksOff {
		x.Waiting = recordSetMask(p)
	}
	if p.Bounds().Reads.Enabled() && !p.ConsumerReadAtomic {
		x.Reading = protocol.ReadToEndOfFile
	}
	x.Truncating = p.Truncation == protocol.TruncateToEpochEnd || p.Truncation == protocol.TruncateToCommonEpoch
	x.EpochForgot = p.Tracks().OmittedFetchEpoch
	if p.Tracks().FetchSessions {
		x.Sessions = p.AllBrokers()
	}
	if p.Tracks().FetcherFailures {
		x.Failed = p.AllBrokers()
	}
	if p.OtherPartitionCanBlockFetches() {
		x.Starved = p.AllBrokers()
	}
	if p.KeepsStarts {
		x.Start = end
	}
	if p.Tiered {
		x.Local = end
	}
	x.NoHW = p.Tracks().InvalidHW
	if p.ReadsBeyondEnd {
		x.Half = 3
	}
	if p.Tracks().LogStartCheckpoint {
		x.StartOnDisk = end
	}
	x.NewsDue = p.EqualEpochNews
}

func maskFiles(p *protocol.Protocol, x *protocol.Broker, end protocol.Offset) {
	if p.Tracks().RecoveryPoint {
		x.RecoveryPoint = end
	}
	x.IndexTorn = p.MarkerRemovedAfterLoading && p.Bounds().PowerFailuresDuringLoad.Enabled()
	if p.Bounds().FailedAppends.Enabled() {
		x.HalfAt, x.HalfRecord = ones[protocol.Optional[protocol.Offset]](p.MaxLogLength()+1), x.Log.Records[0]
	}
	if p.Bounds().DirFailures.Enabled() && p.DirectoryFailsAlone {
		x.Dir = protocol.DirFailed | protocol.DirReported
	}
}

func recordSetMask(p *protocol.Protocol) protocol.RecordSet { return 1<<(p.MaxRecordID()+1) - 2 }

func maskController(p *protocol.Protocol, c *protocol.Controller) {
	if p.Elr {
		c.Elr = p.AllBrokers()
	}
	if p.Bounds().Reassignments.Enabled() || p.Reassigns {
		c.Removed = p.AllBrokers()
	}
	if p.Reassigns {
		c.Adding, c.Removing = p.AllBrokers(), p.AllBrokers()
	}
	if p.TracksAssignmentOrder() {
		c.Order = ones[uint8](protocol.Orders(p.AllBrokers()) - 1)
	}
	if p.Bounds().DirFailures.Enabled() && p.DirectoryFailsAlone {
		c.Offline = p.AllBrokers()
	}
	if p.Bounds().ControllerFailovers.Enabled() && p.IsrUpdate == protocol.ViaZooKeeper {
		c.Decided = protocol.PendingElection{Leader: c.Leader, Epoch: c.Epoch, Isr: p.AllBrokers()}
	}
	if p.Recovery != protocol.RecoverNone {
		c.LastKnown = p.AllBrokers()
	}
	if p.Bounds().ControlledShutdowns.Enabled() {
		c.ShuttingDown = p.AllBrokers()
	}
	if p.Bounds().MinIsrChanges.Enabled() {
		c.MinIsr = ones[uint8](p.Brokers)
	}
	for b := range p.Brokers {
		c.Incarnations[b] = brokerEpochMask(p)
	}
}

// maskRequests allows one request per broker and one orphaned request, or with OneRequest a single one.
func maskRequests(p *protocol.Protocol, w *protocol.State, node protocol.BrokerID, epoch protocol.LeaderEpoch, version protocol.Optional[protocol.PartitionEpoch]) {
	a := requestMask(p, epoch, version)
	if p.OneRequest {
		w.Alter = a
		w.Alter.From = node
		return
	}
	for b := range p.Brokers {
		w.Brokers[b].Request = a
	}
	if a.Progress != 0 && p.CanOrphanRequests() {
		w.Alter = a
		w.Alter.From, w.Alter.Progress, w.Alter.Answer = node, protocol.RequestInFlight, protocol.NoResult
	}
}

func requestMask(p *protocol.Protocol, epoch protocol.LeaderEpoch, version protocol.Optional[protocol.PartitionEpoch]) (a protocol.AlterPartitionRequest) {
	if p.IsrUpdate != protocol.ViaAlterPartition {
		return a
	}
	a = protocol.AlterPartitionRequest{Progress: 3, Epoch: epoch, Version: version, Isr: p.AllBrokers(), Answer: 3}
	if p.ShrinkBumpsLeaderEpoch || !p.ControllerChecksLeaderInIsr || !p.FenceOneAtATime || p.Reassigns {
		a.Answer = 7 // The request can start a new leader epoch.
	}
	if p.ApCarriesSenderBrokerEpoch {
		a.Sender = brokerEpochMask(p)
	}
	if p.Tracks().FollowerBrokerEpochs {
		for b := range p.Brokers {
			a.Incarnations[b] = ones[protocol.Optional[protocol.BrokerEpoch]](int(brokerEpochMask(p)) + 1)
		}
	}
	return a
}

func maskHistory(p *protocol.Protocol, g *protocol.History, log protocol.Log) {
	g.Committed, g.Conflict = log, true
	if p.KeepsStarts {
		g.Deleted = log.End
	}
	if p.TrackRestarts {
		g.Suspects = p.AllBrokers()
	}
	if p.HasReader {
		g.Consumed, g.ReadConflict = log, true
	}
	if p.Bounds().Reads.Enabled() {
		g.Consumed, g.ReadConflict, g.Latest, g.LatestWentBack = log, true, log.End, true
	}
	if p.TrackAcks != protocol.AcksOff {
		g.AckedAll, g.AckedOne, g.Nacked, g.AfterAppend = recordSetMask(p), recordSetMask(p), recordSetMask(p), true
	}
}
