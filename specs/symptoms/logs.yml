# Broker and controller log lines. docs/reference/symptoms.md is generated from this directory.
# The key templates lists message IDs from internal/kafkalog and internal/pasted.
kind: log line
entries:
  - name: cached-zkversion
    words:
      - "Cached zkVersion [<version>] not equal to that in zookeeper, skip updating ISR"
      - "Cached zkVersion"
    by: a leader, with ZooKeeper
    is: harm
    means: >-
      The leader has a stale version of the partition state and does not refresh it, so ZooKeeper rejects every ISR
      change. No records are lost. However, the leader cannot remove a failed follower, so the high watermark and
      acks=all requests stall.
    releases: This problem affects ZooKeeper clusters up to 2.6. Kafka 2.7 fixed it by sending ISR changes to the controller in AlterPartition requests (KIP-497).
    next: >-
      Restart the broker that logs this line, or move leadership. Check whether a ZooKeeper session expired shortly before the line first appeared.
    see: [R09, KAFKA-2729, isr_news_lost, stale-leader-has-news, KAFKA-1382]
  - name: truncation-not-allowed
    words:
      - "Exiting because log truncation is not allowed for partition <partition>, current leader's latest offset <offset> is less than replica's latest offset <offset>"
      - "Halting because log truncation is not allowed for topic <topic>"
      - log truncation is not allowed
      - broker crash loop at startup
    by: a follower, just before it exits
    is: harm
    means: >-
      The follower's log is longer than the leader's. With unclean leader election disabled, the follower's process exits instead
      of truncating, and exits again after every restart. The follower may have the only copy of the extra records.
    releases: Followers exit with this message up to 2.0. Since 2.1, a follower instead truncates to the offset where the logs diverge (KIP-279, KIP-320).
    next: Back up the stopped broker's log. Check whether the leader, or the whole cluster, had a power failure.
    see: [R36, KAFKA-7414, KAFKA-3410, out_of_range, nobody-halts, kubernetes-kafka-98-broken]
  - name: truncating-below-the-high-watermark
    words:
      - "Truncating <partition> to offset <offset> below high watermark <offset>"
      - truncation below the high watermark
    templates: [truncated-below-high-watermark]
    by: a follower, at WARN level
    is: harm
    means: >-
      The follower is deleting records that it considered committed. If the new leader lacks those records, they are lost even though they were acknowledged with acks=all. Records can also be lost without this warning, because a bug in some releases suppresses it (KAFKA-19474). When data loss was reproduced on real brokers, Kafka 4.3.1 and 4.4.0 logged the warning, but 3.9.1, 4.0.0 and 4.1.1 did not. Conversely, the bug KAFKA-14704 can cause the warning when no records are lost. That bug affects Kafka 2.8.0 to 3.4.0, and is fixed in 3.4.1 and 3.5.0.
    releases: >-
      All releases can lose committed records after a power failure, an unclean election or two rapid leader changes. Up to 0.10.2, a broker restart alone can lose committed records.
    next: >-
      Back up the other brokers' copies of the partition, which may still have the deleted records. To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [R01, R24, R25, R40, reelected-leader-keeps-remotes, never-truncates-committed]
  - name: truncation-state
    words:
      - "Truncating to offset <offset>"
      - "Truncating log <partition> to offset <offset>"
      - "Truncating partition <partition> with TruncationState"
      - "Truncating partition <partition> with TruncationState(offset=<offset>, completed=<completed>) due to leader epoch and offset"
      - "Truncating partition <partition> to local high watermark <offset>"
      - truncating to offset
    templates: [truncate-to-leader-epoch, truncate-to-high-watermark, truncated, truncated-segments]
    by: a follower, at INFO level
    is: depends
    means: >-
      After a leader change, a follower truncates records that the new leader does not have. Usually those records were
      never committed, but the same line appears when committed records are lost. Kafka has a separate "below high watermark" warning for the loss of committed records, but some releases fail to log it (KAFKA-19474).
    releases: All releases log truncations. Up to 0.10.2, a follower truncates to its high watermark. Since 0.11, a follower uses leader epochs to find the truncation offset.
    next: >-
      To check for lost records, pass the logs of all brokers and controllers to `mc validate`. To check by hand, search each broker's server log for "Truncating to offset N". In the same broker's state-change.log, find the partition's last "Follower ... starts at" line before the truncation. That line shows the follower's high watermark. If offset N is below that high watermark, the broker deleted committed records. The manual check can miss a loss, because a follower does not always know the latest high watermark, especially after a restart.
    see: [R40, truncation, KIP-101, KIP-279, KIP-320, where-a-follower-cuts]
  - name: truncation-has-no-effect
    words:
      - "Truncating to <offset> has no effect"
      - "Truncating <partition> to <offset> has no effect as the largest offset in the log is <offset>"
      - follower truncates for ever
    templates: [truncation-no-effect]
    by: a follower, at INFO level
    is: normal
    means: >-
      The follower had no records to truncate. A follower commonly logs this line once after a leader change or a
      restart. If the line repeats constantly for one partition, the follower is stuck in a
      truncation loop and stays out of the ISR.
    releases: A follower can get stuck in the truncation loop in releases up to 2.6.0.
    next: If the line keeps repeating, restart the follower or move leadership.
    see: [R12, KAFKA-10706, cache_trunc_on_noop, divergence-shrinks]
  - name: offset-out-of-range-of-the-leader
    words:
      - "Current offset <offset> for partition <partition> is out of range, which typically implies a leader change"
      - "Reset fetch offset for partition <partition> from <offset> to current leader's latest offset"
      - "Replica <broker> for partition <partition> is out of range and was reset to offset <offset>"
    templates: [fetch-out-of-range, truncate-to-leader-end, log-reset]
    by: a follower
    is: depends
    means: >-
      The follower's fetch offset is outside the leader's log. If the offset is above the leader's log end offset, the follower truncates its log. If the offset is below the leader's log start offset, the follower discards its whole log and resumes fetching at that start offset.
    releases: all
    next: >-
      Compare the fetch offset with the leader's log start and end offsets. If the leader's log is shorter than the follower's, the leader has lost
      unflushed records or won an unclean election.
    see: [out_of_range, r36-kafka-7414-fixed, R28, AskLatest, AskEarliest, KAFKA-2143]
  - name: shrinking-isr
    words:
      - "Shrinking ISR from <brokers> to <brokers>. Leader: (highWatermark: <offset>, endOffset: <offset>)"
      - "Shrinking ISR for partition <partition> from <brokers> to <brokers>"
      - Shrinking ISR from .. to ..
      - "Shrinking ISR from <brokers> to <brokers>"
      - Shrinking ISR
      - ISR shrink
    templates: [isr-shrink]
    by: a leader
    is: depends
    means: >-
      A follower has not caught up within replica.lag.time.max.ms (30 seconds by default, 10 seconds before 2.5). The
      leader can take up to 1.5 times replica.lag.time.max.ms to remove the follower. Shrinking the ISR loses no records, but later acks=all
      writes have fewer copies.
    releases: All releases log ISR shrinks. Up to 2.0, the leader could also remove a fully caught-up follower if the partition was idle.
    next: >-
      Check whether the follower is down or only slow, and whether the partition has traffic. If "Shrinking ISR" and "Expanding ISR" lines alternate, the ISR is flapping.
    see: [Shrink, ProposeShrink, LagTimeout, R11, R27, lag-shrink-by-the-leader]
  - name: expanding-isr
    words:
      - "Expanding ISR from <brokers> to <brokers>"
      - "Expanding ISR for partition <partition> from <brokers> to <brokers>"
      - Expanding ISR
      - ISR updated right after a leader change
      - ISR updated for a broker during its controlled shutdown or after its session has expired
      - ISR expand
    by: a leader
    is: depends
    means: >-
      A follower has rejoined the ISR. This line rarely indicates a problem. However, bugs in older releases let a follower join the ISR although it was fenced or lacked committed records. Electing such a follower can lose committed
      records. If the leader logs "ISR updated to" with no brokers after it, the leader has requested an empty ISR because of the bug KAFKA-15353.
    releases: >-
      Up to 2.0.0, a follower could join the ISR without all committed records. Before 3.3, a broker could join the ISR while fenced or shutting down. Before 3.5, a broker could join the ISR with an empty disk.
    next: Check that the joining follower's log end offset has reached the offset at which the current leader epoch began.
    see: [R05, KAFKA-7128, R18, R19, R20, R29, expand_needs_leso, who-may-join-the-isr]
  - name: isr-updated-to-nothing
    words:
      - ISR updated to and an empty list
      - ISR updated to with nothing after it and acks=all is refused although all brokers are up
      - empty ISR
    templates: [isr-empty]
    by: a leader
    is: harm
    means: >-
      The leader retried an AlterPartition request, and a bug left the ISR in that request empty. If the controller accepts the request, the leader rejects
      acks=all writes although all brokers are up. If the controller rejects the request, the leader's ISR change stays pending and blocks later changes.
    releases: 3.5.0 and 3.5.1
    next: Move leadership to another broker, or restart the leader.
    see: [R29, KAFKA-15353, controller_checks_leader_in_isr, retry_empties_isr]
  - name: hw-not-increased-under-min-isr
    words:
      - "Not increasing HWM because partition is under min ISR(ISR=<brokers>)"
      - high watermark does not advance while under min ISR
    by: a leader, at TRACE level
    is: remedy
    means: >-
      The leader does not advance the high watermark while the ISR is smaller than min.insync.replicas. This rule prevents the leader from committing records that have too few copies. The leader accepts acks=1 writes, but consumers cannot read them yet. The leader rejects new acks=all writes. Any acks=all writes that the leader has already appended keep waiting for acknowledgment.
    releases: 3.7 and later
    next: >-
      Restore the missing replicas. If you lower min.insync.replicas instead, write one more record so that the high
      watermark advances.
    see: [strict_min_isr_hw, KAFKA-15583, hw-needs-min-isr, ChangeMinIsr]
  - name: hw-not-monotone
    words:
      - "Non-monotonic update of high watermark from <offset> to <offset>"
      - high watermark goes back
    templates: [high-watermark-lowered]
    by: a broker, at WARN level
    is: depends
    means: >-
      A follower's high watermark can decrease after a leader change, because the new leader's high watermark may be
      stale. The decrease is harmless unless the follower also truncates committed records.
    releases: all
    next: >-
      To check for lost records, pass the logs of all brokers and controllers to `mc validate`. To check by hand, search each broker's server log for "Truncating to offset N". In the same broker's state-change.log, find the partition's last "Follower ... starts at" line before the truncation. That line shows the follower's high watermark. If offset N is below that high watermark, the broker deleted committed records. The manual check can miss a loss, because a follower does not always know the latest high watermark, especially after a restart. Some
      releases log no warning when they truncate committed records (KAFKA-19474).
    see: [follower-hw-monotone, follower-high-watermark-may-fall, leader-hw-monotone]
  - name: no-clean-shutdown-file
    words:
      - "Recovering <number> logs from <directory> since no clean shutdown file was found"
      - "Recovering unflushed segment <offset> since no clean shutdown file was found"
      - "Attempting recovery for all logs in <directory> since no clean shutdown file was found"
      - no clean shutdown file was found
      - unclean shutdown
    templates: [unclean-start, segment-recovery]
    by: a broker during startup
    is: depends
    means: >-
      The broker did not shut down cleanly. Before Kafka 3.5, a new broker with an empty disk also logs this line.
      A process crash loses no records. After a power failure, the broker can be missing unflushed records and still be listed in the ISR. If eligible leader replicas (ELR) are enabled, the controller detects the unclean shutdown when the broker registers. The controller then removes the broker from both the ISR and the ELR.
    releases: >-
      All releases recover logs after an unclean shutdown. Without ELR, a power failure on the last ISR member can lose committed records. ELR is off by default in 4.0 and in upgraded clusters.
    next: >-
      Check whether the whole machine went down or only the Kafka process crashed. Then check which replicas were in the ISR, and whether other
      brokers truncated their logs after the restart.
    see: [clean_shutdown_detection, rereg_removes_isr, R24, R25, R26]
  - name: log-start-beyond-high-watermark
    words:
      - "Cannot increment the log start offset to <offset> of partition <partition> since it is larger than the high watermark <offset>"
    by: a follower's fetcher
    is: harm
    means: >-
      The leader's log start offset is above the follower's high watermark. The follower cannot move its own log start offset past its high watermark, so
      its fetcher fails. No committed records are lost, but the follower stays out of the ISR.
    releases: Three bugs cause this error. KAFKA-5634 affects 0.11.0.0. KAFKA-7104 affects 1.0.0, 1.0.1 and 1.1.0. KAFKA-12996 affects 2.8.0.
    next: >-
      Check whether retention or DeleteRecords removed records just before this error. Restart the follower or move leadership to resume
      replication.
    see: [KAFKA-5634, KAFKA-7104, KAFKA-12996, fetcher-alive, log-start-within-hw]
  - name: negative-offset
    words: ["Cannot truncate partition <partition> to a negative offset (-1)"]
    by: a follower's fetcher
    is: harm
    means: >-
      After a restart, the leader's high watermark was below its log start offset. A bug then made the leader report a high watermark of -1. The follower tried to truncate its log to offset -1, which killed its fetcher thread. No records are lost.
    releases: up to 1.0.1
    next: Restart the follower.
    see: [KAFKA-3978, hw_stays_above_start, hw-not-below-log-start]
  - name: fetcher-error
    words:
      - "[ReplicaFetcher replicaId=<broker>, leaderId=<broker>, fetcherId=<n>] Error due to"
      - "Error due to kafka.common.KafkaException ReplicaFetcherThread"
      - fetcher thread died
    by: a follower
    is: harm
    means: >-
      A replica fetcher thread has died. Every partition that the thread was fetching falls behind, and the follower leaves the ISR of each of those partitions. The failure itself loses no records.
    releases: >-
      Up to 2.2, an error in one partition kills the fetcher thread. Since 2.3 (KIP-461), the thread skips the failed partition until the leader epoch changes.
    next: Find the failed partition in the stack trace, then restart the follower.
    see: [KAFKA-8346, fetcher-alive, thread_dies_with_partition, KAFKA-8012, KIP-461]
  - name: isr-change-cannot-be-enqueued
    words:
      - "Failed to enqueue ISR change state <state> for partition <partition>"
      - "Failed to enqueue ISR change state"
    by: a leader
    is: harm
    means: >-
      The leader could not queue a retry of an AlterPartition request. The ISR stops changing because the leader keeps waiting for a response to the unsent request.
      No records are lost.
    releases: 2.7 to 3.0
    next: Move leadership to another broker, or restart the leader.
    see: [KAFKA-14010, proposal_after_error, pending-resolves]
  - name: directory-stopped
    words:
      - "Stopping serving logs in dir <directory>"
      - log directory failed
      - KAFKA_STORAGE_ERROR
      - KafkaStorageException
      - disk failure
    templates: [log-dir-failed, replica-offline]
    by: a broker
    is: harm
    means: >-
      A log directory has failed, usually because of a disk error or a full disk. The replicas in that directory are offline. The broker exits if it has no other log directory. In Kafka 3.7.0, the broker could replace an offline replica with an empty one in another directory. The empty replica stayed in the ISR and could be elected leader.
    releases: Since 1.0, a broker can keep running after one log directory fails. Earlier releases stop the whole broker.
    next: Check the disk and its free space. Then check whether the broker has recreated the partition in another log directory. A recreated log starts at offset 0.
    see: [KAFKA-16234, dir_failures, directory_fails_alone, KAFKA-10778, KAFKA-13773]
  - name: no-checkpointed-high-watermark
    words: ["No checkpointed highwatermark is found for partition <partition>"]
    templates: [no-high-watermark-checkpoint]
    by: a broker
    is: depends
    means: >-
      The high watermark checkpoint file has no entry for this partition. A new replica normally has no entry. For an existing replica, this line means that the broker lost its saved high watermark. If that replica becomes leader, it tells clients that the latest offset is 0. Up to Kafka 0.10.2, a follower that has lost its high watermark truncates its whole log.
    releases: In ZooKeeper mode, a bug can make a broker drop partitions from the checkpoint file.
    next: To see whether a broker lost a high watermark, compare the contents of its replication-offset-checkpoint file before and after a restart.
    see: [KAFKA-6604, KAFKA-851, checkpoint_drops_unhosted, checkpoints]
  - name: leader-failed-to-record-follower
    words: ["Leader <broker> failed to record follower <broker>'s position <offset> since the replica is not recognized to be one of the assigned replicas"]
    by: a leader
    is: harm
    means: >-
      A broker is fetching a partition that is no longer assigned to it. Up to Kafka 0.11, the leader then fails the whole Fetch request, even for the partitions that are still assigned to the broker. The broker therefore drops out of the ISRs of those other partitions. No records are lost.
    releases: The whole Fetch request fails in releases up to 0.11. In later releases, only the reassigned partition is affected.
    next: Check whether a reassignment is in progress.
    see: [KAFKA-5758, unassigned_fetch, KAFKA-1097]
  - name: leader-log-range
    words: ["OffsetOutOfRangeException: Received request for offset <offset> for partition <partition>, but we only have log segments upto <offset>"]
    by: a leader
    is: depends
    means: >-
      The requested offset is outside the leader's local log. Without tiered storage, this error means that a follower or consumer is ahead of
      the leader's log end offset. With tiered storage, a bug in Kafka 3.6 and 3.7 also causes this error. With that bug, the leader fails every fetch as long as the record at its high watermark exists only in remote storage.
    releases: All releases can report this error. The tiered storage bug (KAFKA-16452) affects 3.6 and 3.7.
    next: Compare the requested offset with the leader's log end offset. Also check whether the topic uses tiered storage (remote.storage.enable).
    see: [KAFKA-16452, hw_position_must_be_local, out_of_range]
  - name: unclean-election-logged
    words:
      - "UNCLEAN partition change for <partition>"
      - "UNCLEAN partition change"
      - "Setting new leader for <partition> using an unclean election"
      - "No broker in ISR is alive for <partition>. Elect leader <broker> from live brokers"
    templates: [unclean-election]
    by: the controller
    is: harm
    means: >-
      The controller chose an unclean election, so acknowledged records may be lost. The new leader is not known to have
      every committed record. When the other replicas return, they delete the records that the new leader lacks. An administrator can request an unclean election even if unclean.leader.election.enable is false. A restarted controller
      replays its metadata log, so the line may describe an old election.
      With eligible leader replicas (ELR) enabled, the controller re-elects the previous leader (shown as lastKnownElr) if the ISR and the ELR are both empty. Kafka also logs this re-election as unclean, but records are lost only if the previous leader lost unflushed data.
    next: >-
      Back up the partition's directory on the other replicas before you restart them. To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [R40, unclean_elections, lose-the-data-to-be-available]
  - name: change-labelled-unclean
    words:
      - "Partition change with the UNCLEAN label"
    templates: [unclean-partition-change]
    by: the controller
    is: depends
    means: >-
      The controller labeled a partition change UNCLEAN, but the details in the log line do not indicate an unclean election. Kafka 4.0 and earlier can wrongly label a completed reassignment UNCLEAN. Since 4.1, the label can be left over from an earlier unclean election. After such an election, the controller labels every change UNCLEAN until the partition has recovered.
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [unclean_elections]
  - name: leader-recovering
    words:
      - "The topic partition <partition> was marked as RECOVERING"
    templates: [leader-recovering]
    by: a new leader
    is: harm
    means: >-
      This broker became leader in an unclean election, so acknowledged records may be lost. The leader later marks the partition as RECOVERED, but that step does not restore any records.
    releases: since 3.2 (KIP-704)
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [R40, recovery]
  - name: become-leader
    words:
      - "Leader <partition> starts at leader epoch <epoch>"
      - "<partition> starts at Leader Epoch <epoch> from offset <offset>. Previous Leader Epoch was:"
    templates: [become-leader]
    by: a leader
    is: depends
    means: >-
      The broker starts to lead the partition in a new leader epoch. Leader changes are routine during topic creation,
      restarts and reassignments. The line looks the same after a clean and an unclean election.
    next: >-
      This line shows the offset at which the new leader epoch starts. If that offset is below a high watermark that any broker logged earlier, the new leader lacks committed records. To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [Elect, Learn]
  - name: become-follower
    words:
      - "Follower <partition> starts at leader epoch <epoch>"
    templates: [become-follower]
    by: a follower
    is: depends
    means: >-
      The broker has learned of a new leader epoch, in which it is a follower. This step is routine after a leader change or a restart. The
      line shows the log end offset and the high watermark before any truncation.
    next: >-
      Note the high watermark in this line. If the broker then truncates its log to an offset below that high watermark, it deletes committed records. To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [Learn, truncation]
  - name: role-unchanged
    words:
      - "Skipped the become-<role> state change for <partition> since it is already"
    templates: [stay-leader, stay-follower]
    by: a broker
    is: normal
    means: The broker received a metadata update that does not change its role. An ISR change is the usual cause.
    see: [Learn]
  - name: stale-metadata-ignored
    words:
      - "Ignoring LeaderAndIsr request <request> since its associated leader epoch"
    templates: [stale-metadata]
    by: a broker
    is: remedy
    means: The broker ignored a metadata update because it already has the same or a newer epoch.
    next: If the line keeps repeating, check that only one controller is active.
    see: [Learn]
  - name: roles-applied
    words:
      - "Transitioning <number> partition(s) to local <role>"
      - "Added fetcher to broker <broker>"
      - "Removed fetcher for partitions <partitions>"
    templates: [role-transition, fetcher-added, fetcher-removed]
    by: a broker
    is: normal
    means: >-
      The broker is updating its roles and replica fetchers. It does so for each metadata update that affects its
      partitions, and during shutdown.
    see: [Learn]
  - name: isr-updated
    words:
      - "ISR updated to <brokers> and version updated to <version>"
      - "ISR updated to <brokers> and zkVersion updated to <version>"
    templates: [isr-updated]
    by: a leader
    is: depends
    means: >-
      The controller accepted the leader's ISR change. The line lists the new ISR, which may be larger or smaller than
      before.
    next: >-
      To see which replicas are out of sync, compare the ISR in the line with the partition's assigned replicas. A preceding "Shrinking ISR" line names any follower that fell behind.
    see: [who-may-join-the-isr, shrinking-isr, expanding-isr]
  - name: isr-updated-under-min
    words:
      - "ISR updated to <brokers> (under-min-isr) and version updated to <version>"
    templates: [isr-updated-under-min]
    by: a leader
    is: harm
    means: >-
      The new ISR is smaller than min.insync.replicas. The leader rejects acks=all writes until enough followers rejoin.
    next: Restore the missing replicas before you restart this broker.
    see: [min-isr-refuses-before-the-append, UnderMinIsrPartitionCount]
  - name: isr-change-rejected
    words:
      - "Failed to alter partition to <state>"
      - "Rejecting AlterPartition request from node <broker>"
    templates: [isr-update-failed, isr-update-rejected]
    by: a leader or the controller
    is: depends
    means: >-
      A leader's request to change the ISR failed. Single failures are expected during leader changes and restarts.
      Repeated failures can keep a follower out of the ISR or stall writes.
    next: Read the reason in the line, and check whether a later ISR change succeeds.
    see: [controller-checks-a-proposal, FailedIsrUpdatesPerSec]
  - name: append-failed
    words:
      - "Error processing append operation on partition <partition>"
    templates: [append-error]
    by: a leader
    is: depends
    means: The leader could not append a producer's records and did not acknowledge them. The exception on the next line gives the cause.
    next: Pass the exception from the next log line to `mc why`.
    see: [min-isr-refuses-before-the-append]
  - name: leader-unreachable
    words:
      - "Error in response for fetch request <request>"
      - "Error sending fetch request <session> to node <broker>"
    templates: [fetch-failed]
    by: a follower or a consumer
    is: depends
    means: >-
      A Fetch request failed, usually because the leader is unreachable. The line also appears when a fetcher stops
      during a leader change. A follower that cannot fetch drops out of the ISR.
    next: >-
      Read the exception on the next line. If the failure repeats, check that the leader is running and reachable.
    see: [LagTimeout]
  - name: connection-lost
    words:
      - "Connection to node <node> could not be established"
    templates: [connection-failed, connection-closed]
    by: a broker, controller or client
    is: depends
    means: >-
      A connection to another node failed or was closed. This is expected while that node restarts, when a fetcher
      stops, or when a connection is idle.
    next: If the line keeps repeating, check that the node is running and that its advertised address is reachable.
    see: [LagTimeout, Fence]
  - name: fetch-retried
    words:
      - "Error for partition <partition> at offset <offset>"
      - "Retrying leaderEpoch request for partition <partition>"
    templates: [fetch-partition-error, fetch-unknown-partition, epoch-request-retried]
    by: a follower
    is: depends
    means: >-
      The leader returned an error for one partition, and the follower will retry. Brief errors are expected after a
      leader change and after topic creation or deletion.
    next: If the line keeps repeating, pass the name of the error to `mc why`.
    see: [Learn]
  - name: fetch-epoch-differs
    words:
      - "Partition <partition> has an older epoch <epoch> than the current leader"
    templates: [follower-epoch-older, follower-epoch-newer]
    by: a follower
    is: remedy
    means: >-
      The leader rejected a request that carried an outdated leader epoch. The follower resumes fetching once it has the
      current epoch. This is expected briefly after a leader change.
    next: If the follower stays out of the ISR, check that it receives metadata updates.
    see: [r04-kafka-6880-fixed, FENCED_LEADER_EPOCH]
  - name: partition-marked-failed
    words:
      - "Partition <partition> marked as failed"
    templates: [partition-failed]
    by: a follower
    is: depends
    means: >-
      The follower stops fetching this partition until it learns a new leader epoch. If the preceding line says "has an older epoch", the pause is a routine part of a leader change. If an exception caused the failure, the follower can stay out of the ISR until the next leader epoch.
    releases: since 2.3 (KIP-461)
    next: Read the preceding line. If FailedPartitionsCount stays above 0, fix the cause and restart the follower.
    see: [KIP-461]
  - name: follower-write-failed
    words:
      - "Unexpected error occurred while processing data for partition <partition>"
      - "Unexpected error occurred during truncation for <partition>"
    templates: [truncation-failed, follower-append-failed]
    by: a follower
    is: harm
    means: >-
      An append or a truncation failed on the follower's log. The follower stops replicating the partition and drops out of the ISR.
    next: Read the exception on the next line. Fix the cause, then restart the follower.
    see: [KIP-461]
  - name: epoch-unknown
    words:
      - "Based on replica's leader epoch, leader replied with <reply>"
    templates: [truncation-epoch-unknown]
    by: a follower
    is: depends
    means: >-
      The leader and the follower could not find a common leader epoch. The follower falls back to a less precise
      truncation offset, so it may delete too many or too few records.
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [truncation, KIP-279]
  - name: epoch-cache-changed
    words:
      - "New epoch entry <entry> caused truncation of conflicting entries"
    templates: [epoch-cache-conflict, epoch-cache-truncated]
    by: a broker
    is: depends
    means: >-
      The broker removed entries from its leader epoch cache. This is expected after a truncation, after retention, or when an epoch had no writes. The line does not show whether records were deleted.
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [epoch-cache-matches-log]
  - name: log-opened
    words:
      - "Log loaded for partition <partition> with initial high watermark <offset>"
      - "Skipping recovery <logs> since clean shutdown file was found"
    templates: [replica-created, high-watermark-loaded, log-loaded, clean-start]
    by: a broker
    is: normal
    means: >-
      The broker is opening its replicas, as it does at startup and for each new assignment. The initial high watermark
      comes from a checkpoint and may be stale. Log recovery is skipped after a clean shutdown.
    see: [Restart]
  - name: empty-log
    words:
      - "Created log for partition <partition> in <directory>"
      - "No logs found to be loaded in <directory>"
    templates: [log-created, empty-start]
    by: a broker
    is: depends
    means: >-
      The broker starts with an empty log or log directory. This is expected for a new topic, broker or assignment. If the broker previously had a replica of this partition, the data of that replica is gone.
    next: >-
      If you expected existing data, check log.dirs and the mounted volume. To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [R19]
  - name: log-corrupt
    words:
      - "Corruption found in segment <segment>"
    templates: [log-corrupt]
    by: a broker during startup
    is: harm
    means: >-
      Log recovery found invalid or missing data and discards part of the log. Any committed records in the discarded part survive only if the leader has an intact copy.
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [torn_writes, LossyCrash]
  - name: replica-deleted
    words:
      - "Log for partition <partition> is renamed to <directory> and is scheduled for deletion"
    templates: [log-deleted, log-stray, topic-deleted]
    by: a broker or the controller
    is: depends
    means: >-
      Kafka is removing a topic or one of its replicas. This is expected after a topic deletion, a reassignment or a
      move between log directories. A broker also renames stray logs, which belong to partitions that are not assigned to the broker.
    next: If you did not intend the removal, back up the renamed directory immediately.
    see: [reassignment]
  - name: future-replica
    words:
      - "The current replica is successfully replaced with the future replica for <partition>"
    templates: [log-moved, future-log]
    by: a broker
    is: normal
    means: >-
      The broker is moving a replica between its log directories. The "future replica" is the copy in the new directory. That copy replaces the original after catching up.
    see: [KAFKA-15608]
  - name: log-start-advanced
    words:
      - "Incremented log start offset to <offset>"
    templates: [log-start-moved]
    by: a broker
    is: normal
    means: >-
      The records below this offset are no longer available. Retention or a DeleteRecords request removed them, on this
      broker or on the leader.
    next: If you still needed those records, check the retention settings.
    see: [Retain]
  - name: log-bookkeeping
    words:
      - "Loading producer state till offset <offset>"
      - "Wrote producer snapshot at offset <offset>"
      - "Rolled new log segment at offset <offset>"
    templates: [segment-rolled, producer-snapshot, producer-state-loaded]
    by: a broker
    is: normal
    means: >-
      The broker is starting a new segment, or saving or loading producer state. The broker loads producer state whenever it opens
      or truncates a log. These steps delete no records.
    see: [idempotence]
  - name: partition-changed
    words:
      - "Changed partition <partition> from <state> to <state>"
    templates: [partition-change, election, election-requested]
    by: the controller
    is: depends
    means: >-
      The controller is changing a partition's leader, ISR or state. Such changes are routine when brokers stop or
      start. A ZooKeeper controller logs clean and unclean elections with the same message.
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [Elect]
  - name: election-failed
    words:
      - "Controller <id> failed to change state for partition <partition>"
      - "Cannot trigger unclean leader election for offline partition <partition>"
    templates: [election-failed]
    by: the controller
    is: depends
    means: >-
      The controller could not change the partition, usually because no eligible replica can become leader. If the partition was offline, it stays offline. If the failed change was a preferred leader election, the current leader keeps its role.
    next: Check whether the partition has a leader. If it has none, restore a broker from its ISR or ELR.
    see: [lose-the-data-or-wait-for-it, OfflinePartitionsCount]
  - name: topic-created
    words:
      - "Replayed TopicRecord for topic <topic>"
    templates: [topic-created, partition-created]
    by: the controller
    is: normal
    means: >-
      The controller recorded a new topic or partition. A KRaft controller repeats the line when it reloads its
      metadata.
    see: [replicas]
  - name: elr-cleared
    words:
      - "Removed ELRs from <number> partitions"
    templates: [elr-cleared]
    by: the controller
    is: remedy
    means: >-
      The controller clears the eligible leader replicas (ELR) when min.insync.replicas is set or changed. After the change, those replicas are no longer guaranteed to have every committed record.
    releases: since 4.0
    see: [ChangeMinIsr, elr]
  - name: session-expired
    words:
      - "Fencing broker <broker> because its session has timed out"
      - "Fencing broker <broker>"
      - "Fencing broker"
    templates: [session-expired]
    by: the controller
    is: depends
    means: >-
      The broker's session expired because no heartbeat arrived within broker.session.timeout.ms. The broker may have
      stopped, crashed, paused or lost its network. The controller removes the broker from ISRs and elects new leaders where
      possible.
    next: Read the fenced broker's server log around the time of this line. Also check for offline partitions.
    see: [session-fence-by-the-controller, Fence]
  - name: broker-removed
    words:
      - "handleBrokerFenced: changing <number> partition(s)"
    templates: [broker-fenced, broker-unregistered]
    by: the controller
    is: depends
    means: >-
      The controller took a broker out of service because the broker shut down, lost its session or was unregistered.
      The partitions that this broker led get new leaders where possible.
    next: If you did not plan to stop the broker, read its server log around the time of this line.
    see: [session-fence-by-the-controller, Fence]
  - name: broker-joined
    words:
      - "Successfully registered broker <broker> with broker epoch <epoch>"
      - "The request from broker <broker> to unfence has been granted"
    templates: [broker-registered, broker-unfenced]
    by: a broker or the controller
    is: normal
    means: >-
      A broker is joining or rejoining the cluster. It registers after each start. Once the controller unfences it, the
      broker can join ISRs and lead partitions.
    see: [Restart]
  - name: controller-request-failed
    words:
      - "Unable to register <broker> because <reason>"
      - "Unable to send a heartbeat because <reason>"
    templates: [registration-failed, heartbeat-failed]
    by: a broker
    is: depends
    means: >-
      A registration or heartbeat request to the controller failed, and the broker will retry. Brief failures are
      expected while a controller starts. Persistent failures keep the broker out of the cluster.
    next: Read the reason in the line. Check that a controller is active and reachable.
    see: [Fence]
  - name: clean-shutdown-unconfirmed
    words:
      - "handleBrokerUncleanShutdown: changing <number> partition(s)"
      - "Unable to read the broker epoch in <directory>"
    templates: [unclean-shutdown-detected, no-broker-epoch]
    by: a starting broker or the controller
    is: depends
    means: >-
      Kafka could not confirm that the broker last shut down cleanly. This is expected on a first start. After a crash,
      the broker may lack unflushed records. With ELR enabled, the controller therefore removes the broker from the ISR and the ELR.
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [clean_shutdown_detection]
  - name: node-lifecycle
    words:
      - "Beginning controlled shutdown"
      - "Kafka Server started"
    templates: [node-starting, node-started, node-stopping, node-stopped, controlled-shutdown]
    by: a broker or a controller
    is: depends
    means: >-
      A broker or controller is starting or stopping. Startup and shutdown messages such as this one are routine in a planned restart. In a controlled shutdown, the
      controller first moves leadership to other ISR members.
    next: If the restart was not planned, look for an earlier error or termination signal.
    see: [ShutDown, Restart]
  - name: controller-active
    words:
      - "Becoming the active controller at epoch <epoch>"
    templates: [controller-elected]
    by: a controller
    is: normal
    means: >-
      This node became the active controller. A controller takes over when the cluster starts or when its predecessor
      stops responding.
    next: If the active controller changes often, check the controllers for pauses and network faults.
    see: [single_controller]
  - name: settings-logged
    words:
      - "Replayed ConfigRecord for <resource>"
      - "KafkaConfig values:"
    templates: [config-changed, feature-changed, config-dump, version]
    by: a Kafka process
    is: setting
    means: >-
      A broker or controller reports its settings, feature levels or Kafka release. It logs them at startup and when they change.
    next: To check a configuration for risks, pass it to `mc assess`.
    see: [min_insync_replicas]
  - name: metadata-log-message
    words:
      - "Message about __cluster_metadata-0"
    templates: [metadata-log]
    by: a KRaft node
    is: left out
    means: >-
      The line concerns the KRaft metadata log, which holds no topic data. The metadata log is replicated by Raft, not by the ISR protocol. A node loads and recovers the metadata log at every start.
    see: [KRaft]
    left_out: replication of the metadata log
