package protocol

// Switches selects among the designs and bugs in Kafka's history. Each field has one
// entry in package catalog, with its constant and the releases that have it.
// A comment describes the value true. "Bug" marks a field that is true in the faulty releases.
type Switches struct {
	// Truncation and leader epochs.
	Truncation              Truncation
	FenceFetch              bool // the leader rejects a fetch from another leader epoch (KIP-320)
	FenceLookup             bool // the same for OffsetsForLeaderEpoch (KIP-320)
	RegisterEpochOnElection bool // a new leader caches its epoch at once (KAFKA-7415)
	TruncateEveryEpochBump  bool // a follower truncates even if the leader is the same (KAFKA-7164)
	CacheTruncOnNoop        bool // every truncation also truncates the epoch cache (KAFKA-10706)
	CacheWithoutBatchEpochs bool // bug: records without an epoch leave gaps in the cache (KAFKA-7897)
	SkipDivergenceCheck     bool // injected bug: the leader never reports a diverging epoch
	DivergeSkipsStateUpdate bool // the leader ignores a divergent fetch offset (KAFKA-13141)
	DivergeSkipsHW          bool // a follower ignores the high watermark of a diverging response (KAFKA-14704)
	DivergenceBeforeRange   bool // bug: divergence hides OFFSET_OUT_OF_RANGE (KAFKA-12996)
	LastFetchedEpochKept    bool // every fetch carries the last fetched epoch (KAFKA-15510)
	RemovedPartitionIsCut   bool // bug: a fetcher truncates a partition that it no longer owns (KAFKA-13207)

	// Fetching.
	DropStaleFetches               bool // a follower discards Fetch responses from an older epoch (KAFKA-18991)
	DropStaleLookups               bool // the same for OffsetsForLeaderEpoch (KAFKA-7786)
	AppendChecksLeaderEpoch        bool // a follower refuses records from an unknown epoch (KAFKA-18723)
	SessionForgetsEpoch            bool // bug: fetch sessions skip epoch fencing (KAFKA-9338)
	ThreadDiesWithPartition        bool // bug: one partition's error kills the fetcher thread (KAFKA-8346)
	TruncationOfRemovedKillsThread bool // bug: truncating a removed partition kills the thread (KAFKA-8012)
	ReadsBeyondEnd                 bool // bug: a fetch can read above the LEO (KAFKA-2477)
	OutOfRange                     OutOfRangePolicy
	OutOfRangeEmptiesLog           bool // bug: an out-of-range follower deletes its whole log (KAFKA-2143)

	// The high watermark.
	StrictMinIsrHW      bool // it stays while the ISR is below min.insync.replicas (KAFKA-15583)
	HWWaitsForCaughtUp  bool // it waits for caught-up followers outside the ISR (KAFKA-4485)
	HWIgnoresIneligible bool // but not for those that cannot join (KAFKA-15021)
	HWAfterAlterCommit  bool // a confirmed ISR change recomputes it (KAFKA-13091)

	// The ISR.
	IsrUpdate               IsrUpdate
	ExpandNeedsLeso         bool // a joining follower must reach the leader epoch start offset (KAFKA-7128)
	EligibleNotFenced       bool // a fenced or stopping broker cannot join (KIP-841)
	EligibleBrokerEpoch     bool // a joining follower must have fetched in its current broker epoch (KIP-903)
	SplitExpand             bool // bug: the leader checks a follower and builds the request separately (KAFKA-15221)
	ShrinkEagerly           bool // injected bug: the leader applies a shrink before it is confirmed
	IdleStuckStays          bool // a follower with the whole log never lags (KAFKA-7152)
	CaughtUpByPreviousFetch bool // reaching the LEO of the previous fetch counts as caught up (KAFKA-4485)
	LagClockOfIsrOnly       bool // a re-election restarts only the lag timers of ISR members

	// AlterPartition.
	ApCarriesSenderBrokerEpoch  bool // the controller checks the leader's broker epoch (KIP-497)
	ControllerChecksLeaderInIsr bool // the controller requires the leader in the ISR (KAFKA-15353)
	RetryEmptiesIsr             bool // bug: a retried request has an empty ISR (KAFKA-15353)
	OnError                     RetriableErrorPolicy
	SingleController            bool // only the active controller responds (KAFKA-14154)

	// Metadata updates.
	SameEpochKeepsState     bool // only a new leader epoch resets follower state (KAFKA-13790)
	EqualEpochNews          bool // bug: a leader reapplies a partition epoch that it already has
	DeafWhileStopping       bool // bug: a stopping broker ignores metadata (KAFKA-13858)
	ReelectionResetsRemotes bool // proposed fix: a re-elected leader forgets follower LEOs
	FenceMinIsrChange       bool // proposed fix: a min ISR change bumps the partition epoch

	// Elections and restarts.
	Elr                        bool // eligible leader replicas are enabled (KIP-966)
	Recovery                   Recovery
	LastKnownLeaderMustBeAlive bool // recovery does not elect a fenced broker (KAFKA-19522)
	KeepLastKnownElr           bool // balanced recovery remembers its candidates until the ISR reaches min ISR
	KeepLastKnownLeader        bool // proposed fix: a min ISR change keeps the last known leader of an offline partition
	SameMinIsr                 bool // an operator can set min ISR to its current value
	AggressiveAsksAll          bool // aggressive recovery does not wait for an empty ELR, and compares all active replicas
	ReregRemovesIsr            bool // a restarted broker leaves the ISR and the ELR (KAFKA-18106)
	CleanShutdownDetection     bool // but stays in the ELR after a clean shutdown (KAFKA-18635)
	FenceOneAtATime            bool // the controller fences brokers one by one (KAFKA-13173)
	ShrinkBumpsLeaderEpoch     bool // every ISR shrink starts a leader epoch (before KAFKA-15021)
	UncleanSettingIgnored      bool // bug: unclean.leader.election.enable has no effect (KAFKA-12670)

	// ZooKeeper mode.
	IsrNewsLost               bool // bug: a leader misses the controller's ISR changes (KAFKA-2729)
	CasRetrySeesOwnWrite      bool // bug: a retried ISR write conflicts with the first one (KAFKA-1382)
	DeposedControllerWrites   bool // bug: ZooKeeper accepts a deposed controller's write (KAFKA-6082)
	ZkModeBrokers             bool // a KRaft controller manages ZooKeeper-mode brokers (KIP-866)
	MigrationShrinkKeepsEpoch bool // bug: those brokers miss ISR shrinks (KAFKA-15109)

	// Disks and log recovery.
	FsyncEachWrite             bool // flush.messages=1
	CacheRepairedOnLoad        bool // loading truncates the epoch cache to the log (KAFKA-16541)
	RecoveryKeepsEpochZero     bool // log recovery keeps epoch 0 in the cache (KAFKA-10432)
	RecoveryPointAtEnd         bool // bug: recovery treats unflushed records as flushed (KAFKA-10101)
	MarkerRemovedAfterLoading  bool // bug: the clean-shutdown file survives into loading (KAFKA-10471)
	LoadErrorStopsCleanly      bool // bug: a loading error writes the clean-shutdown file (KAFKA-13773)
	CheckpointDropsUnhosted    bool // bug: an early checkpoint loses the high watermark (KAFKA-6604)
	AppendAfterFailedAppend    bool // bug: appends continue after a failed one (KAFKA-10778)
	DirectoryFailsAlone        bool // a broker survives a log directory failure (KIP-112, KIP-858)
	ReplicaRecreatedInOtherDir bool // bug: the failed replica returns empty (KAFKA-16234)
	LostDirKeepsCleanShutdown  bool // bug: a restart without a log directory counts as clean (KAFKA-21954)
	SwapKeepsEpoch             bool // a move between log directories keeps the epoch cache (KAFKA-15608)

	// Retention and tiered storage.
	LogStartReplicated          bool // followers adopt the leader's log start offset (KIP-107)
	RetentionStopsAtHW          bool // retention deletes only committed records (KAFKA-5634)
	HWStaysAboveStart           bool // the high watermark is at least the log start offset (KAFKA-3978)
	ReplyStart                  ResponseLogStart
	RemoteStorage               bool // tiered storage exists (KIP-405)
	CopiedIgnoresLineage        bool // bug: divergent remote records count as uploaded (KAFKA-15241)
	HWPositionMustBeLocal       bool // bug: fetches fail if the high watermark is not local (KAFKA-16452)
	StartCheckpointSkipsAligned bool // bug: the log start offset is not always checkpointed (KAFKA-16146)

	// Reassignment.
	Reassigns                   bool // a reassignment takes several steps (KIP-455)
	AnyReassignment             bool // it can reorder replicas or replace another reassignment
	MovedBy                     ControllerKind
	EpochRises                  ReassignmentEpochBump
	Strangers                   UnassignedFetch
	CompletesWhenAddedJoined    bool // bug: completion waits only for the added replicas (KAFKA-15665)
	CompletesWithLaggingReplica bool // the same, unless the replication factor falls (KAFKA-19975)
	ControllerChecksReplicas    bool // the controller rejects unassigned ISR members (KAFKA-15324)
	LeaderKeepsOldAssignment    bool // bug: the leader ignores removals (KAFKA-1097)
	StopReplicaWithoutEpoch     bool // bug: a late StopReplica deletes a re-added replica (KAFKA-9539)

	// Clients.
	Idempotence           bool // the producer is idempotent (KIP-98)
	WaitCheckedOnDemotion bool // losing leadership fails waiting Produce requests (KAFKA-2960)
	OffsetNotAvailable    bool // a new leader withholds a stale latest offset (KIP-207)
	ConsumerReadAtomic    bool // a read cannot race with an append (KAFKA-9835)
	ReadAboveHWIsError    bool // bug: a fetch above the high watermark is out of range (KAFKA-725)
	FetchFromFollower     bool // consumers can read from followers (KIP-392)
	PreferredMayLag       bool // bug: the read replica can be outside the ISR (KAFKA-14372)

	// The level of detail of the model.
	ReplyHW        ResponseHW
	CommitBy       CommitBy
	AnyLeader      bool // the controller can elect any candidate, not only the first
	AnyNewer       bool // a broker can apply superseded metadata
	OneRequest     bool // the cluster has only one AlterPartition request at a time
	DerivedCache   bool // the epoch cache is computed from the log instead of stored
	FetchWaits     bool // an empty fetch can wait at the leader
	SplitLookup    bool // the OffsetsForLeaderEpoch response is a separate step
	RangeInSteps   bool // an out-of-range follower sends ListOffsets requests
	RestartInSteps bool // starting, registering and unfencing are separate steps
}
