package protocol

// Protocol is one version of Kafka's protocol with the bounds of a search.
// Set its fields and its Bounds, and then call Derive.
//
// Its exported fields are public API through kafka.Protocol, but its methods are not.
type Protocol struct {
	Generation   string // the name of the protocol version or release preset
	Brokers      int
	MinIsr       int // min.insync.replicas on the controller
	BrokerMinIsr int // min.insync.replicas on the brokers

	Switches

	TrackAcks          AckTracking
	Numbers            Normalization
	RestartBeforeFence bool // a broker can restart before its session expires
	PartialLoss        bool // some unflushed records can survive a power failure
	TornWrites         bool // a power failure corrupts unflushed records instead of deleting them
	TrackRestarts      bool // History.Suspects is in use
	HasReader          bool // the polling consumer exists
	ResetToLatest      bool // auto.offset.reset=latest

	// Derive sets the remaining fields.
	KeepsEpochStart bool // Broker.EpochStart is in use
	KeepsStarts     bool // a log can start above offset 0
	Tiered          bool // leaders upload segments

	all    BrokerSet
	bounds Bounds
	tracks Tracked
}

// Tracked lists the optional parts of the state that a configuration needs.
// The other parts stay zero, so they add no states.
type Tracked struct {
	BrokerEpochs          bool // Controller.Incarnations
	FollowerBrokerEpochs  bool // FollowerState.Incarnation
	HWCheckpoint          bool // Broker.Checkpoint
	FlushedOffset         bool // Broker.Flushed
	RecoveryPoint         bool // Broker.RecoveryPoint
	CorruptRecords        bool // torn records and Broker.HalfAt
	ReplicatedLogStart    bool // Response.Start
	LogStartCheckpoint    bool // Broker.StartOnDisk
	InvalidHW             bool // Broker.NoHW
	ListOffsets           bool // the steps that follow OFFSET_OUT_OF_RANGE
	FetchSessions         bool // Broker.Sessions
	FetcherFailures       bool // Broker.Failed
	DelayedProduce        bool // State.Outlived
	Transactions          bool // State.Txn and State.Markers
	OmittedFetchEpoch     bool // Broker.EpochForgot
	OmissionOutlivesEpoch bool // EpochForgot survives a new leader epoch, as in mc release f4025b4
}

// Bounds returns the bounds of the search.
func (p *Protocol) Bounds() *Bounds { return &p.bounds }

// Tracks returns the optional parts of the state that are in use.
func (p *Protocol) Tracks() *Tracked { return &p.tracks }

// AllBrokers returns the brokers that exist.
func (p *Protocol) AllBrokers() BrokerSet { return p.all }

// Derive applies the switches that others imply, and finds the state that the configuration needs.
func (p *Protocol) Derive() {
	p.all = SetOf(p.Brokers) - 1
	if p.IsrUpdate == ViaZooKeeper { // That controller handles one event at a time.
		p.FenceOneAtATime = true
	}
	if p.ZkModeBrokers {
		p.IsrNewsLost = true
		p.ShrinkBumpsLeaderEpoch = p.ShrinkBumpsLeaderEpoch || !p.MigrationShrinkKeepsEpoch // KAFKA-15109
	}
	if p.StrictMinIsrHW { // Since Kafka 3.7, min ISR is capped at the number of replicas.
		p.MinIsr = min(p.MinIsr, p.Brokers)
	}
	if p.BrokerMinIsr == 0 {
		p.BrokerMinIsr = p.MinIsr
	}

	b, t := &p.bounds, &p.tracks
	p.KeepsEpochStart = p.ExpandNeedsLeso || p.DerivedCache || p.OffsetNotAvailable && b.Reads.Enabled()
	p.Tiered = p.RemoteStorage && b.RemoteCopies.Enabled()
	p.KeepsStarts = p.LogStartReplicated && b.Deletes.Enabled() || b.Retentions.Enabled() || p.Tiered
	t.BrokerEpochs = p.faultsStopBrokers() && p.IsrUpdate == ViaAlterPartition
	t.FollowerBrokerEpochs = p.faultsStopBrokers() && p.EligibleBrokerEpoch
	t.HWCheckpoint = b.Checkpoints.Enabled()
	t.FlushedOffset = p.CanLosePower() && (b.Flushes.Enabled() || b.ControlledShutdowns.Enabled() || p.FsyncEachWrite)
	t.RecoveryPoint = p.TornWrites && p.RecoveryPointAtEnd
	t.CorruptRecords = p.TornWrites || b.FailedAppends.Enabled()
	t.ReplicatedLogStart = p.KeepsStarts && p.LogStartReplicated
	t.LogStartCheckpoint = t.ReplicatedLogStart && t.HWCheckpoint
	t.InvalidHW = p.KeepsStarts && !p.HWStaysAboveStart
	t.ListOffsets = p.KeepsStarts || p.RangeInSteps
	t.FetchSessions = p.FenceFetch && p.SessionForgetsEpoch
	t.FetcherFailures = b.FetcherFailures.Enabled() || p.TruncationOfRemovedKillsThread || t.ReplicatedLogStart || t.InvalidHW
	t.DelayedProduce = p.TrackAcks != AcksOff && !p.WaitCheckedOnDemotion
	t.Transactions = b.TransactionMarkers.Enabled()
	t.OmittedFetchEpoch = p.Truncation == TruncateOnFetch && !p.LastFetchedEpochKept
}

// Initial returns a healthy partition with empty logs. Every replica is in the ISR,
// and b1 leads in epoch 0.
func (p *Protocol) Initial() (s State) {
	replicas := p.all
	if p.Reassigns && p.bounds.InitialReplicas != 0 {
		replicas = SetOf(p.bounds.InitialReplicas) - 1
	}
	c := &s.Controller
	*c = Controller{Leader: IDOf(0), Version: Some(PartitionEpoch(0)), Isr: replicas, Removed: p.all &^ replicas}
	for b := range p.Brokers {
		if replicas.Has(b) {
			s.Brokers[b].Role, s.Brokers[b].Leader = Follower, c.Leader
		}
	}
	leader := &s.Brokers[0]
	leader.Role, leader.Version, leader.Isr, leader.Gone = Leader, c.Version, c.Isr, c.Removed
	p.cacheLeaderEpoch(leader)
	p.resetFollowerStates(leader, false)
	return s
}

// faultsStopBrokers reports whether a bounded event can end a process.
func (p *Protocol) faultsStopBrokers() bool {
	b := &p.bounds
	return b.Crashes.Enabled() || b.PowerFailures.Enabled() || b.ControlledShutdowns.Enabled() || b.DiskReplacements.Enabled() ||
		b.FailedAppends.Enabled() && !p.AppendAfterFailedAppend || b.DirFailures.Enabled() && !p.DirectoryFailsAlone
}

// CanStop reports whether a broker's process can end.
func (p *Protocol) CanStop() bool { return p.faultsStopBrokers() || p.HaltsOutOfRange() }

// CanOrphanRequests reports whether an AlterPartition request can outlive its sender's replica.
func (p *Protocol) CanOrphanRequests() bool { return p.CanStop() || p.bounds.DirFailures.Enabled() }

// CanLosePower reports whether a power failure can occur.
func (p *Protocol) CanLosePower() bool {
	return p.bounds.PowerFailures.Enabled() || p.bounds.PowerFailuresDuringLoad.Enabled()
}

// SendsOffsetsForLeaderEpoch reports whether followers truncate through that request.
func (p *Protocol) SendsOffsetsForLeaderEpoch() bool {
	return p.Truncation == TruncateToEpochEnd || p.Truncation == TruncateToCommonEpoch
}
