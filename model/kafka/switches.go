package kafka

// Switches are the axes and switches of a protocol, a field for each row of Columns.
type Switches struct {
	Truncation                                                                    Truncation
	IsrUpdate                                                                     IsrUpdate
	Recovery                                                                      Recovery
	ReplyHW                                                                       ReplyHW
	CommitBy                                                                      CommitBy
	OutOfRange                                                                    RangeAnswer
	OnError                                                                       AfterError
	MovedBy                                                                       Mover
	EpochRises                                                                    EpochRises
	Strangers                                                                     StrangerFetch
	ReplyStart                                                                    ReplyStart
	FenceFetch, FenceLookup, RegisterEpochOnElection, TruncateEveryEpochBump      bool
	ExpandNeedsLeso, IdleStuckStays, CacheTruncOnNoop, ControllerChecksReplicas   bool
	HWAfterAlterCommit, DivergeSkipsStateUpdate, DivergeSkipsHW                   bool
	ApCarriesSenderBrokerEpoch, EligibleNotFenced, EligibleBrokerEpoch            bool
	HWIgnoresIneligible, ShrinkBumpsLeaderEpoch, ReregRemovesIsr, FenceOneAtATime bool
	StrictMinIsrHW, Elr, CleanShutdownDetection, LastKnownLeaderMustBeAlive       bool
	ShrinkEagerly, SplitExpand, SplitLookup, LagClockOfIsrOnly, EqualEpochNews    bool
	CaughtUpByPreviousFetch, HWWaitsForCaughtUp, RecoveryKeepsEpochZero           bool
	LastFetchedEpochKept, ControllerChecksLeaderInIsr, RetryEmptiesIsr            bool
	CacheRepairedOnLoad, CacheWithoutBatchEpochs, FsyncEachWrite                  bool
	OffsetNotAvailable, FetchFromFollower, DerivedCache, SingleController         bool
	AnyNewer, ConsumerReadAtomic, SameEpochKeepsState, ReplicaRecreatedInOtherDir bool
	DropStaleFetches, DropStaleLookups, OneRequest, RestartInSteps                bool
	ReelectionResetsRemotes, SwapKeepsEpoch, IsrNewsLost, DeafWhileStopping       bool
	FenceMinIsrChange                                                             bool
	RemovedPartitionIsCut, SessionForgetsEpoch, ThreadDiesWithPartition           bool
	TruncationOfRemovedKillsThread, Idempotence, WaitCheckedOnDemotion            bool
	PreferredMayLag, ReadAboveHWIsError, StopReplicaWithoutEpoch, FetchWaits      bool
	Reassigns, CompletesWhenAddedJoined, LeaderKeepsOldAssignment, AnyLeader      bool
	AnyReassignment, CompletesWithLaggingReplica, UncleanSettingIgnored           bool
	CheckpointDropsUnhosted, MarkerRemovedAfterLoading, RecoveryPointAtEnd        bool
	LoadErrorStopsCleanly, AppendAfterFailedAppend, DirectoryFailsAlone           bool
	AppendChecksLeaderEpoch, DeposedControllerWrites, ReadsBeyondEnd              bool
	ZkModeBrokers, MigrationShrinkKeepsEpoch, CasRetrySeesOwnWrite                bool
	LogStartReplicated, RetentionStopsAtHW, HWStaysAboveStart                     bool
	DivergenceBeforeRange, OutOfRangeEmptiesLog, RangeInSteps                     bool
	tierSwitches
}

// Columns is the table: every axis and switch with its field, its cells by generation
// (-- where the key has no meaning) and its sentence.
var Columns = []Column{
	axis("truncation", func(p *Protocol) *Truncation { return &p.Truncation },
		"high-watermark | epoch-offset | epoch-pair | on-fetch",
		"high-watermark epoch-offset epoch-pair epoch-pair on-fetch on-fetch on-fetch",
		"KIP-101, KIP-279, KIP-595",
		"Selects how a follower decides where to truncate its log. With `high-watermark`, the follower truncates to "+
			"its own high watermark. With `epoch-offset`, the follower truncates to the end offset in the "+
			"OffsetsForLeaderEpoch response. With `epoch-pair`, the follower uses OffsetsForLeaderEpoch to find the last "+
			"epoch that its log shares with the leader's log. If the shared epoch ends at different offsets in the two "+
			"logs, the follower truncates to the lower offset. With `on-fetch`, the Fetch response tells the follower "+
			"where the logs diverge."),
	flag("fence_fetch", func(p *Protocol) *bool { return &p.FenceFetch },
		"--  off off on  on  on  on", "KIP-320",
		"The leader rejects Fetch requests whose leader epoch differs from its own.").when(needsEpochs),
	flag("fence_lookup", func(p *Protocol) *bool { return &p.FenceLookup },
		"--  off off on  --  --  --", "KIP-320, KAFKA-7786",
		"The leader rejects OffsetsForLeaderEpoch requests unless both brokers are in the same epoch.").when(needsLookup),
	flag("register_epoch_on_election", func(p *Protocol) *bool { return &p.RegisterEpochOnElection },
		"--  off off on  on  on  on", "KAFKA-7415",
		"A new leader adds its epoch to the epoch cache as soon as it is elected. The new entry replaces any conflicting "+
			"entries in the epoch cache.").when(needsEpochs),
	flag("truncate_every_epoch_bump", func(p *Protocol) *bool { return &p.TruncateEveryEpochBump },
		"--  off off on  on  on  on", "KAFKA-7164",
		"A follower compares its log with the leader's in every new leader epoch, even if the leader is the same broker.").when(needsEpochs),
	flag("expand_needs_leso", func(p *Protocol) *bool { return &p.ExpandNeedsLeso },
		"off off off on  on  on  on", "KAFKA-7128",
		"A follower may join the ISR only after it reaches both the high watermark and the offset at which the "+
			"current leader epoch starts."),
	flag("idle_stuck_stays", func(p *Protocol) *bool { return &p.IdleStuckStays },
		"off off off on  on  on  on", "KAFKA-7152",
		"A follower that has the leader's whole log stays in the ISR even if it stops fetching."),
	flag("cache_trunc_on_noop", func(p *Protocol) *bool { return &p.CacheTruncOnNoop },
		"off off off off on  on  on", "KAFKA-10706",
		"A follower removes obsolete entries from its leader epoch cache during truncation, even if the truncation "+
			"deletes no records.").needing(needsEpochs),
	axis("isr_update", func(p *Protocol) *IsrUpdate { return &p.IsrUpdate },
		"zk-cas | alter-partition", "zk-cas zk-cas zk-cas zk-cas alter-partition alter-partition alter-partition",
		"KIP-497",
		"Selects how the leader changes the ISR. With `zk-cas`, the leader makes a conditional write to ZooKeeper. With"+
			" `alter-partition`, the leader sends an AlterPartition request to the controller."),
	flag("hw_after_alter_commit", func(p *Protocol) *bool { return &p.HWAfterAlterCommit },
		"--  --  --  --  on  on  on", "KAFKA-13091",
		"The leader recomputes the high watermark when the controller confirms an ISR change.").when(needsAlter),
	flag("diverge_skips_state_update", func(p *Protocol) *bool { return &p.DivergeSkipsStateUpdate },
		"--  --  --  --  on  on  on", "KAFKA-13141",
		"The leader does not record the fetch offset of a follower whose log diverges.").when(needsOnFetch),
	flag("diverge_skips_hw", func(p *Protocol) *bool { return &p.DivergeSkipsHW },
		"--  --  --  --  off on  on", "KAFKA-14704",
		"A follower ignores the high watermark in a fetch response that reports divergence.").when(needsOnFetch),
	flag("ap_carries_sender_broker_epoch", func(p *Protocol) *bool { return &p.ApCarriesSenderBrokerEpoch },
		"--  --  --  --  on  on  on", "KIP-497",
		"The controller rejects AlterPartition requests whose sender has a stale broker epoch.").when(needsAlter).needing(restarts),
	flag("eligible_not_fenced", func(p *Protocol) *bool { return &p.EligibleNotFenced },
		"--  --  --  --  off on  on", "KIP-841",
		"Brokers that are fenced or shutting down may not join the ISR.").when(needsAlter),
	flag("eligible_broker_epoch", func(p *Protocol) *bool { return &p.EligibleBrokerEpoch },
		"--  --  --  --  off on  on", "KIP-903, KAFKA-15221",
		"A follower may join the ISR only if its latest Fetch request carried its current broker epoch.").when(needsAlter).
		needing(restarts + " or hw_ignores_ineligible"),
	flag("hw_ignores_ineligible", func(p *Protocol) *bool { return &p.HWIgnoresIneligible },
		"--  --  --  --  off on  on", "KAFKA-15021",
		"The leader commits records without waiting for followers that are not allowed to join the ISR, such as fenced "+
			"brokers.").when(needsAlter),
	flag("shrink_bumps_leader_epoch", func(p *Protocol) *bool { return &p.ShrinkBumpsLeaderEpoch },
		"off off off off on  off off", "KAFKA-15021",
		"Every ISR shrink raises the leader epoch."),
	flag("rereg_removes_isr", func(p *Protocol) *bool { return &p.ReregRemovesIsr },
		"--  --  --  --  off off on", "KAFKA-18106",
		"A broker that registers after an unclean shutdown is removed from the ISR and from the eligible leader replicas.").when(needsAlter).needing(restarts),
	flag("fence_one_at_a_time", func(p *Protocol) *bool { return &p.FenceOneAtATime },
		"--  --  --  --  on  on  on", "KAFKA-13173",
		"The controller fences brokers one at a time, even if their sessions expire together.").when(needsAlter).needing("fences>1"),
	flag("strict_min_isr_hw", func(p *Protocol) *bool { return &p.StrictMinIsrHW },
		"off off off off off off on", "KAFKA-15583",
		"The high watermark does not advance while the ISR is smaller than min.insync.replicas."),
	flag("elr", func(p *Protocol) *bool { return &p.Elr },
		"off off off off off off on", "KIP-966",
		"Enables eligible leader replicas (ELR). When the ISR shrinks below min.insync.replicas, the removed replicas "+
			"stay eligible for election. The ISR may become empty."),
	flag("clean_shutdown_detection", func(p *Protocol) *bool { return &p.CleanShutdownDetection },
		"--  --  --  --  off off on", "KAFKA-18635",
		"A broker stays eligible for leader election when it re-registers after a clean shutdown. When off, every "+
			"restart counts as unclean.").when("rereg_removes_isr=on").needing("clean_stops"),
	axis("recovery", func(p *Protocol) *Recovery { return &p.Recovery },
		"none | last-leader | balanced | aggressive", "none none none none none none last-leader",
		"KIP-966",
		"Selects how the controller chooses a leader when the ISR and the eligible leader replicas (ELR) are both empty. With `none`, the partition stays offline until an unclean election. With `last-leader`, the "+
			"controller elects the partition's most recent leader. With `balanced`, the controller waits for all former "+
			"ELR members to return, and elects the one whose log is most up to date. With `aggressive`, the controller does not wait, and elects the most up-to-date former ELR member that is running. KIP-966 proposes the `balanced` and `aggressive` strategies, but no Kafka release has them."),
	flag("last_known_leader_must_be_alive", func(p *Protocol) *bool { return &p.LastKnownLeaderMustBeAlive },
		"--  --  --  --  --  --  on", "KAFKA-19522",
		"The controller does not re-elect the partition's last known leader while that broker is fenced or shutting "+
			"down.").when("recovery=last-leader").needing(restarts),
	flag("shrink_eagerly", func(p *Protocol) *bool { return &p.ShrinkEagerly },
		"--  --  --  --  off off off", "",
		"Injects a bug: the leader applies an ISR shrink before the controller confirms it.").when(needsAlter),
	flag("split_expand", func(p *Protocol) *bool { return &p.SplitExpand },
		"--  --  --  --  off off off", "KAFKA-15221",
		"An ISR expansion takes two steps: the leader first checks that the follower may join, and later builds "+
			"the AlterPartition request.").when(needsAlter),
	flag("split_lookup", func(p *Protocol) *bool { return &p.SplitLookup },
		"--  off off off --  --  --", "KAFKA-7786",
		"The OffsetsForLeaderEpoch response arrives in a separate step, so other events can happen first.").when(needsLookup).ofScenario(),
	flag("caught_up_by_previous_fetch", func(p *Protocol) *bool { return &p.CaughtUpByPreviousFetch },
		"on", "KAFKA-4485",
		"A follower counts as caught up if it has every record that the leader had at the time of the follower's "+
			"previous fetch."),
	flag("hw_waits_for_caught_up", func(p *Protocol) *bool { return &p.HWWaitsForCaughtUp },
		"on", "KAFKA-4485",
		"The leader commits a record only after recently caught-up followers have it, even if they are outside the ISR."),
	flag("lag_clock_of_isr_only", func(p *Protocol) *bool { return &p.LagClockOfIsrOnly },
		"off off off off off on on", "",
		"A re-elected leader resets the replica lag timers of ISR members only. When off, the leader resets every follower's lag timer.").
		needing("hw_waits_for_caught_up", "caught_up_by_previous_fetch", "max_leader_epoch>1"),
	flag("recovery_keeps_epoch_zero", func(p *Protocol) *bool { return &p.RecoveryKeepsEpochZero },
		"--  off off off on  on  on", "KAFKA-10432",
		"A broker keeps epoch 0 in its leader epoch cache when it recovers from a power failure. When off, log recovery "+
			"drops epoch 0 from the cache.").when(needsEpochs).needing("lossy_crashes"),
	flag("last_fetched_epoch_kept", func(p *Protocol) *bool { return &p.LastFetchedEpochKept },
		"--  --  --  --  on  on  on", "KAFKA-15510",
		"A follower sends the epoch of its last record in every Fetch request, even after an empty response.").when(needsOnFetch),
	flag("controller_checks_leader_in_isr", func(p *Protocol) *bool { return &p.ControllerChecksLeaderInIsr },
		"--  --  --  --  on  on  on", "KAFKA-15353",
		"The controller rejects an ISR that does not include the leader.").when(needsAlter).needing("retry_empties_isr"),
	flag("retry_empties_isr", func(p *Protocol) *bool { return &p.RetryEmptiesIsr },
		"--  --  --  --  off off off", "KAFKA-15353",
		"Enables a bug in which a retried AlterPartition request carries an empty ISR.").when(needsAlter).needing("lost_answers"),
	flag("cache_repaired_on_load", func(p *Protocol) *bool { return &p.CacheRepairedOnLoad },
		"on", "KAFKA-16541",
		"A starting broker removes any epoch cache entry that begins at or beyond the end of its log.").
		needing(needsEpochs, restarts+" or out_of_range=halt"),
	flag("cache_without_batch_epochs", func(p *Protocol) *bool { return &p.CacheWithoutBatchEpochs },
		"--  off off off off off off", "KAFKA-7897",
		"Records carry no leader epoch, as in message formats before 0.11. A broker then adds an entry to its leader epoch cache only when it becomes leader.").when(needsEpochs),
	flag("checkpoint_drops_unhosted", func(p *Protocol) *bool { return &p.CheckpointDropsUnhosted },
		"on  on  on  on  off off off", "KAFKA-851, KAFKA-6604",
		"A broker's high watermark checkpoint omits any partition for which the broker has not received metadata. If a "+
			"restarted broker writes a checkpoint before the metadata arrives, the partition's saved high watermark is "+
			"lost.").needing("early_checkpoints"),
	flag("marker_removed_after_loading", func(p *Protocol) *bool { return &p.MarkerRemovedAfterLoading },
		"on  on  on  on  off off off", "KAFKA-10471",
		"A broker deletes the clean-shutdown file after loading its logs. When off, the broker deletes the "+
			"clean-shutdown file before loading its logs.").
		needing("loading_crashes or dir_failures"),
	flag("recovery_point_at_end_after_recovery", func(p *Protocol) *bool { return &p.RecoveryPointAtEnd },
		"on  on  on  on  off off off", "KAFKA-10101",
		"A broker marks its whole log as flushed after log recovery, without actually flushing it. The broker then "+
			"wrongly assumes that all its records are on disk.").
		needing("torn_writes"),
	flag("load_error_stops_cleanly", func(p *Protocol) *bool { return &p.LoadErrorStopsCleanly },
		"off off on  on  on  off off", "KAFKA-13773",
		"A broker writes the clean-shutdown file even when it stops because of a log loading error.").needing("dir_failures"),
	flag("append_after_failed_append", func(p *Protocol) *bool { return &p.AppendAfterFailedAppend },
		"off off on  on  off off off", "KAFKA-10778",
		"A broker may append more records after a failed append. When off, a failed append stops the broker immediately.").
		needing("half_appends"),
	flag("directory_fails_alone", func(p *Protocol) *bool { return &p.DirectoryFailsAlone },
		"off off on  on  off off on", "KIP-112, KIP-858",
		"A broker keeps running after a log directory fails, and reports the affected replica as offline. When "+
			"off, a log directory failure stops the broker.").needing("dir_failures"),
	flag("replica_recreated_in_other_dir", func(p *Protocol) *bool { return &p.ReplicaRecreatedInOtherDir },
		"off off off off off off off", "KAFKA-16234",
		"A broker whose log directory fails recreates the replica in another directory, with an empty log.").
		needing("dir_failures", "directory_fails_alone"),
	flag("fsync_each_write", func(p *Protocol) *bool { return &p.FsyncEachWrite },
		"off", "", "Brokers flush every append to disk.").ofScenario().needing("lossy_crashes"),
	flag("idempotence", func(p *Protocol) *bool { return &p.Idempotence },
		"--  off off off off off off", "KIP-98",
		"Models one idempotent producer. The leader appends that producer's records only in sequence-number order. If "+
			"the producer resends one of its last five records, the leader does not append it again.").when(needsEpochs).ofScenario().
		needing("retries"),
	flag("wait_checked_on_demotion", func(p *Protocol) *bool { return &p.WaitCheckedOnDemotion },
		"on", "KAFKA-1148, KAFKA-2960",
		"A leader that becomes a follower answers its pending Produce requests with NOT_LEADER_OR_FOLLOWER. When off, those Produce requests keep waiting, and can succeed if the broker becomes leader again. Kafka kept such requests "+
			"pending before 0.10.").
		needing("track_acks=with-hw|separate"),
	flag("offset_not_available", func(p *Protocol) *bool { return &p.OffsetNotAvailable },
		"off off off off on  on  on", "KIP-207",
		"A new leader rejects client requests for the latest offset until its high watermark reaches the first offset "+
			"of its own epoch.").needing("reads"),
	flag("read_above_hw_is_error", func(p *Protocol) *bool { return &p.ReadAboveHWIsError },
		"off", "KAFKA-725",
		"A consumer fetch above the high watermark fails as out of range. When off, a fetch between the high watermark "+
			"and the log end offset returns an empty response.").needing("reader=on"),
	flag("consumer_read_atomic", func(p *Protocol) *bool { return &p.ConsumerReadAtomic },
		"on", "KAFKA-9807, KAFKA-9835",
		"A consumer fetch reads the high watermark and the records atomically. When off, the broker reads the high "+
			"watermark in one step and the records in a later step. The consumer can then receive uncommitted records that "+
			"were appended between the two steps. The consumer is exposed only if every record was committed when its fetch started.").needing("reads"),
	flag("drop_stale_lookups", func(p *Protocol) *bool { return &p.DropStaleLookups },
		"--  on  on  on  --  --  --", "KAFKA-7786",
		"A follower discards an in-flight OffsetsForLeaderEpoch response when the leader epoch changes. When off, the follower accepts the stale response unless its leader or its fetch offset has changed.").when(needsLookup).needing("split_lookup").
		splitFrom("drop_stale_responses"),
	flag("drop_stale_fetches", func(p *Protocol) *bool { return &p.DropStaleFetches },
		"on on on on off off on", "KAFKA-18991",
		"A follower discards a fetch response from another leader epoch. When off, the follower accepts the stale response unless its leader or its fetch offset has changed.").splitFrom("drop_stale_responses"),
	flag("removed_partition_is_cut", func(p *Protocol) *bool { return &p.RemovedPartitionIsCut },
		"--  --  --  --  off off off", "KAFKA-13207",
		"A replica fetcher thread can still truncate the log after its broker becomes the partition's leader.").when(needsOnFetch),
	flag("append_checks_leader_epoch", func(p *Protocol) *bool { return &p.AppendChecksLeaderEpoch },
		"--  off off off off off on", "KAFKA-18723",
		"A follower does not append fetched records from a leader epoch that it has not learned about yet.").when(needsEpochs),
	flag("session_forgets_epoch", func(p *Protocol) *bool { return &p.SessionForgetsEpoch },
		"--  --  --  off off off off", "KAFKA-9338",
		"The leader checks a follower's leader epoch only on the first request of each fetch session.").when("fence_fetch=on"),
	flag("thread_dies_with_partition", func(p *Protocol) *bool { return &p.ThreadDiesWithPartition },
		"on  on  on  on  off off off", "KAFKA-8346, KIP-461",
		"An error on one partition kills the whole fetcher thread. When off, the thread stops fetching only the failed partition, until the next leader epoch.").needing("fetcher_failures"),
	flag("truncation_of_removed_kills_thread", func(p *Protocol) *bool { return &p.TruncationOfRemovedKillsThread },
		"--  off off off off off off", "KAFKA-8012",
		"A fetcher thread crashes if it truncates a partition that it has just stopped fetching. "+
			"This bug affects only truncation to the high watermark, not truncation based on leader epochs.").when(needsEpochs),
	flag("log_start_replicated", func(p *Protocol) *bool { return &p.LogStartReplicated },
		"off on  on  on  on  on  on", "KIP-107",
		"Enables DeleteRecords. Fetch responses carry the leader's log start offset, and followers delete the records below it.").needing(starts),
	flag("retention_stops_at_hw", func(p *Protocol) *bool { return &p.RetentionStopsAtHW },
		"off off on  on  on  on  on", "KAFKA-5634",
		"Retention deletes only records below the broker's own high watermark.").needing("retentions"),
	flag("hw_stays_above_start", func(p *Protocol) *bool { return &p.HWStaysAboveStart },
		"off off on  on  on  on  on", "KAFKA-3978",
		"A broker raises its high watermark to its log start offset whenever the high watermark is lower.").needing(starts),
	axis("reply_start", func(p *Protocol) *ReplyStart { return &p.ReplyStart },
		"with-records | after", "with-records", "KAFKA-7104",
		"Selects when the leader reads the log start offset that it puts in a Fetch response. With `with-records`, the "+
			"leader reads the log start offset at the same time as the records. With `after`, the leader reads the log "+
			"start offset just before sending the response.").
		needing(starts),
	flag("divergence_before_range", func(p *Protocol) *bool { return &p.DivergenceBeforeRange },
		"--  --  --  --  off off off", "KAFKA-12996",
		"The leader reports log divergence instead of OFFSET_OUT_OF_RANGE when a diverged follower fetches below the "+
			"log start offset.").
		when(needsOnFetch).needing(starts),
	flag("out_of_range_empties_log", func(p *Protocol) *bool { return &p.OutOfRangeEmptiesLog },
		"off", "KAFKA-2143",
		"A follower can needlessly delete its entire log after an OFFSET_OUT_OF_RANGE error. The follower does so whenever its log is not longer than the leader's.").needing("range_questions=in-steps or " + starts),
	remoteStorage, copiedIgnoresLineage, hwPositionMustBeLocal, startCheckpointSkipsAligned,
	flag("reads_beyond_end", func(p *Protocol) *bool { return &p.ReadsBeyondEnd },
		"off", "KAFKA-2477",
		"A follower can fetch a newly written record before the leader updates its log end offset.").needing("records"),
	flag("same_epoch_keeps_state", func(p *Protocol) *bool { return &p.SameEpochKeepsState },
		"on", "KAFKA-13790",
		"The leader resets its followers' progress only in a new leader epoch, not on every metadata update."),
	flag("equal_epoch_news", func(p *Protocol) *bool { return &p.EqualEpochNews },
		"-- -- -- -- on on on", "",
		"A leader applies a metadata update even if an AlterPartition response already delivered the same ISR. Applying the update clears any ISR change that the leader has requested since. This behavior "+
			"is a Kafka bug that can lose records (found by mc, no upstream ticket).").when(needsAlter),
	flag("reelection_resets_remotes", func(p *Protocol) *bool { return &p.ReelectionResetsRemotes },
		"off", "",
		"A leader discards its recorded follower offsets in every new leader epoch, even if it was already leader. The old offsets are wrong if another broker led in between and the followers truncated their logs. "+
			"Discarding the offsets is a proposed fix that is not in any Kafka release."),
	flag("fence_min_isr_change", func(p *Protocol) *bool { return &p.FenceMinIsrChange },
		"off", "",
		"Every change of min.insync.replicas increments the partition epoch if ELR is enabled. If one metadata update changes both min.insync.replicas and the ISR, the leader applies min.insync.replicas first. "+
			"This behavior is a proposed fix that is not in any Kafka release.").
		needing("min_isr_changes", "elr"),
	flag("isr_news_lost", func(p *Protocol) *bool { return &p.IsrNewsLost },
		"off off off off --  --  --", "KAFKA-2729",
		"A leader in ZooKeeper mode can miss an ISR change that the controller makes. "+
			"The leader does not refresh its stale ISR, even when ZooKeeper rejects the leader's next ISR update.").when(needsZk).ofScenario(),
	flag("deposed_controller_writes", func(p *Protocol) *bool { return &p.DeposedControllerWrites },
		"on  on  on  off --  --  --", "KAFKA-6082",
		"A deposed controller can overwrite its successor's election result. When off, ZooKeeper rejects the write.").when(needsZk).needing("controller_failovers"),
	flag("cas_retry_sees_own_write", func(p *Protocol) *bool { return &p.CasRetrySeesOwnWrite },
		"off off off off --  --  --", "KAFKA-1382",
		"A leader that misses ZooKeeper's response to a successful ISR write retries the write and gets a version "+
			"conflict. The "+
			"leader is left with a stale zkVersion. When off, the leader recognizes its own write in ZooKeeper and "+
			"treats the ISR change as successful.").
		when(needsZk).needing("lost_answers"),
	flag("zk_mode_brokers", func(p *Protocol) *bool { return &p.ZkModeBrokers },
		"--  --  --  --  off off off", "KIP-866",
		"Models a migration from ZooKeeper to KRaft. Brokers that still run in ZooKeeper mode ignore controller "+
			"updates that do not raise the leader epoch.").
		when(needsAlter).ofScenario(),
	flag("migration_shrink_keeps_leader_epoch", func(p *Protocol) *bool { return &p.MigrationShrinkKeepsEpoch },
		"--  --  --  --  off off off", "KAFKA-15109",
		"An ISR shrink does not raise the leader epoch during a migration from ZooKeeper to KRaft. When off, every ISR shrink raises the leader epoch, which makes ZooKeeper-mode brokers apply it.").
		when("zk_mode_brokers=on"),
	flag("deaf_while_stopping", func(p *Protocol) *bool { return &p.DeafWhileStopping },
		"--  --  --  --  off off off", "KAFKA-13858, KAFKA-14296",
		"A broker in controlled shutdown stops applying metadata and acts as leader until its process exits.").when(needsAlter).needing("clean_stops"),
	axis("proposal_after_error", func(p *Protocol) *AfterError { return &p.OnError },
		"again | dropped | stuck", "--  --  --  --  dropped again again",
		"KAFKA-14010",
		"Selects how a leader handles a retriable AlterPartition error. With `again`, the leader resends the AlterPartition request. "+
			"With `dropped`, the leader abandons the ISR change. With `stuck`, the leader keeps waiting and never resends the"+
			" request.").
		when(needsAlter).needing("controller_errors"),
	flag("swap_keeps_epoch", func(p *Protocol) *bool { return &p.SwapKeepsEpoch },
		"on", "KAFKA-15608",
		"Moving a replica between log directories preserves its epoch cache, including any epoch that has no records yet.").needing("log_swaps"),
	either("alter_requests", func(p *Protocol) *bool { return &p.OneRequest },
		"per-leader | one", "-- -- -- -- per-leader per-leader per-leader",
		"",
		"Limits how many AlterPartition requests can be in flight. With `per-leader`, each running broker can have one request in flight. One more request can be left over from a broker that has stopped. With `one`, the "+
			"whole cluster can have only one request in flight.").when(needsAlter).ofScenario(),
	either("reassignment", func(p *Protocol) *bool { return &p.Reassigns },
		"at-once | process", "at-once",
		"KIP-455",
		"Selects how partition reassignment is modeled. With `at-once`, the controller removes a replica in one step, "+
			"once all other replicas are in the ISR. With `process`, a reassignment takes several steps: it starts, new "+
			"replicas catch up, and it completes or is canceled.").
		ofScenario().needing("reassignments or fetcher_failures"),
	either("reassignment_requests", func(p *Protocol) *bool { return &p.AnyReassignment },
		"simple | any", "simple", "KIP-455",
		"Selects which reassignments an operator can request. With `simple`, only one reassignment runs at a time, and "+
			"the new replica list is always sorted by broker ID. With `any`, the operator can list the replicas in any order, "+
			"which sets their priority in elections. With `any`, a new reassignment can also replace one in progress. mc selects `any` automatically for a script that adds or reorders replicas.").
		ofScenario().needing(asProcess),
	axis("reassigned_by", func(p *Protocol) *Mover { return &p.MovedBy },
		"zookeeper | kraft", "zookeeper zookeeper zookeeper zookeeper kraft kraft kraft", "KIP-631",
		"Selects which type of controller runs reassignments. With `zookeeper`, the controller completes a reassignment "+
			"some time after the new replicas join the ISR. The controller then sends StopReplica to the removed replicas. "+
			"With `kraft`, the reassignment completes in the same update that adds the last new replica to the ISR. KRaft brokers learn the new assignment from the metadata log.").needing(asProcess),
	axis("reassignment_raises_epoch", func(p *Protocol) *EpochRises { return &p.EpochRises },
		"always | removals | never", "always always always always removals removals removals", "KAFKA-15324",
		"Selects when a reassignment raises the leader epoch. With `always`, the leader epoch increases when the reassignment starts and when it ends. With `removals`, the leader epoch increases only when a replica is removed. With `never`, "+
			"a reassignment leaves the leader epoch unchanged (a proposed change to Kafka).").needing(asProcess),
	flag("completes_when_added_joined", func(p *Protocol) *bool { return &p.CompletesWhenAddedJoined },
		"--  --  --  --  on  on  off", "KAFKA-15665",
		"A reassignment completes as soon as the added replicas are in the ISR. When off, all target replicas must be in the ISR.").
		when("reassigned_by=kraft").needing(asProcess),
	flag("completes_with_lagging_replica", func(p *Protocol) *bool { return &p.CompletesWithLaggingReplica },
		"--  --  --  --  off off off", "KAFKA-19975",
		"A reassignment completes as soon as the added replicas are in the ISR. A reassignment that lowers the replication factor always waits until all target replicas are in the ISR.").
		when("reassigned_by=kraft").needing(asProcess),
	flag("unclean_setting_ignored", func(p *Protocol) *bool { return &p.UncleanSettingIgnored },
		"off", "KAFKA-12670",
		"The controller ignores unclean.leader.election.enable. An operator can still request an unclean election if "+
			"the constant `admin_unclean_elections` is above 0.").needing("unclean_elections"),
	axis("unassigned_fetch", func(p *Protocol) *StrangerFetch { return &p.Strangers },
		"fails | answered | refused", "fails fails answered answered answered refused refused", "KAFKA-5758",
		"Selects how a leader handles a fetch from a broker that is not an assigned replica. With `fails`, the leader fails the whole Fetch request, including its other partitions. With `answered`, the leader returns records but does not track that broker's progress."+
			" With `refused`, the leader returns UNKNOWN_LEADER_EPOCH.").
		needing(asProcess),
	flag("leader_keeps_old_assignment", func(p *Protocol) *bool { return &p.LeaderKeepsOldAssignment },
		"off", "KAFKA-1097, KAFKA-1170",
		"The leader keeps using the old replica list after a reassignment removes replicas.").needing(asProcess),
	flag("controller_checks_replicas", func(p *Protocol) *bool { return &p.ControllerChecksReplicas },
		"--  --  --  --  on  on  on", "KAFKA-15324",
		"The controller rejects an ISR that includes a broker outside the assignment. When off, the controller accepts such an ISR unless the request has a stale epoch.").
		when(needsAlter).needing(asProcess),
	flag("stop_replica_without_epoch", func(p *Protocol) *bool { return &p.StopReplicaWithoutEpoch },
		"on  on  on  on  --  --  --", "KAFKA-9539, KIP-570",
		"A StopReplica request carries no leader epoch. A delayed request can therefore delete a replica after the "+
			"partition is reassigned back to the same broker.").
		when("reassigned_by=zookeeper").needing(asProcess),
	either("restart", func(p *Protocol) *bool { return &p.RestartInSteps },
		"at-once | in-steps", "-- -- -- -- at-once at-once at-once",
		"",
		"Selects how a broker restart is modeled. With `at-once`, the broker starts, registers and is unfenced in one "+
			"step. With `in-steps`, starting, registering and unfencing are separate steps, so the broker can fetch before "+
			"it registers. You can select `in-steps` for every Kafka version, including those that use ZooKeeper.").when(needsAlter).ofScenario().needing(restarts),
	either("metadata", func(p *Protocol) *bool { return &p.AnyNewer },
		"newest | any-newer", "newest", "",
		"Selects how a broker catches up when it is several metadata updates behind. With `newest`, the broker skips "+
			"to the controller's latest state. With `any-newer`, the broker may stop at an intermediate update, so its metadata can stay out of date.").ofScenario(),
	flag("fetch_from_follower", func(p *Protocol) *bool { return &p.FetchFromFollower },
		"off", "KIP-392",
		"Consumers may read from followers.").ofScenario().needing("reads or reader=on"),
	flag("preferred_may_lag", func(p *Protocol) *bool { return &p.PreferredMayLag },
		"--  --  --  --  on  off off", "KAFKA-14372, KIP-392",
		"The leader may redirect the consumer to any follower that has the requested offset. When off, the leader "+
			"redirects the consumer only to followers in the ISR.").
		when(needsOnFetch).needing("reader=on", "fetch_from_follower=on"),
	axis("commit_by", func(p *Protocol) *CommitBy { return &p.CommitBy },
		"any-leader | true-leader", "any-leader",
		"",
		"Selects when the model counts a record as committed. With `any-leader`, a record is committed once it is "+
			"below the high watermark of any leader, even one that has already been replaced. With `true-leader`, a record "+
			"is committed once it is below the current leader's high watermark.").ofScenario(),
	axis("reply_hw", func(p *Protocol) *ReplyHW { return &p.ReplyHW },
		"after | before | either", "either",
		"KAFKA-7104",
		"Selects whether a fetch response carries the high watermark from before or after the leader processed the "+
			"fetch. With `either`, mc tries both the old and the new high watermark for every fetch.").ofScenario(),
	axis("out_of_range", func(p *Protocol) *RangeAnswer { return &p.OutOfRange },
		"truncate | retry | halt", "halt halt halt truncate truncate truncate truncate",
		"KAFKA-7414",
		"Selects how a follower reacts when its log is longer than the leader's. With `truncate`, the follower "+
			"truncates its log. With `retry`, the follower repeats the fetch. With `halt`, the follower's broker exits, "+
			"unless unclean leader election is enabled."),
	either("range_questions", func(p *Protocol) *bool { return &p.RangeInSteps },
		"at-once | in-steps", "at-once",
		"KAFKA-2143",
		"Selects how a follower learns the leader's log start and end offsets after OFFSET_OUT_OF_RANGE. With `at-once`, the follower learns both offsets from the error response itself. With `in-steps`, the follower "+
			"sends a ListOffsets request for each offset. If DeleteRecords or retention is enabled, the follower always "+
			"sends ListOffsets requests, as with `in-steps`.").ofScenario(),
	either("epoch_cache", func(p *Protocol) *bool { return &p.DerivedCache },
		"explicit | derived", "explicit", "",
		"Selects whether the model stores each broker's leader epoch cache (`explicit`) or computes it from the records"+
			" in the log (`derived`).").ofScenario(),
	flag("single_controller", func(p *Protocol) *bool { return &p.SingleController },
		"on", "KAFKA-14154",
		"Only the active controller responds to AlterPartition. When off, a deposed controller may also respond to "+
			"AlterPartition requests.").needing(needsAlter),
	nextLeader, fetchWaits,
}
