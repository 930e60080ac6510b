kind: metric
entries:
  - name: UncleanLeaderElectionsPerSec
    words: [UncleanLeaderElectionsPerSec, unclean leader election happened]
    by: the controller
    is: harm
    means: >-
      The controller elected a replica that may lack committed records. Acknowledged records may be lost, and new records may reuse the offsets of the lost records. With eligible leader replicas (ELR) enabled, this metric can rise even if unclean.leader.election.enable is false. When both the ISR and the ELR are empty, the controller re-elects the previous leader and counts the election as unclean.
    releases: Unclean elections are possible in all releases, and are enabled by default up to 0.10.2.
    next: >-
      Identify the partition and back up its previous leader's log. With ELR, check whether all replicas had an unclean
      shutdown, which leaves no safe replica to elect.
    see: [R33, R40, unclean_elections, recovery, lose-the-data-to-be-available]
  - name: ElectionFromEligibleLeaderReplicasPerSec
    words: [ElectionFromEligibleLeaderReplicasPerSec, election from eligible leader replicas]
    templates: [elr-election]
    by: the controller
    is: remedy
    means: >-
      No ISR member was available, so the controller elected an eligible leader replica (ELR). That replica has every
      committed record.
    releases: since 4.0, if eligible.leader.replicas.version is 1
    next: Find out why the ISR fell below min.insync.replicas.
    see: [elr, R24, hw-within-eligible, elr-complete]
  - name: OfflinePartitionsCount
    words: [OfflinePartitionsCount, "OfflinePartitionsCount > 0", partition is offline, no leader for the partition, recover a partition without a leader, leader none]
    templates: [partition-offline]
    by: the controller
    is: depends
    means: >-
      A partition has no leader because no eligible replica is available. The controller waits for a replica that has
      every committed record. Waiting does not lose records.
    releases: In all releases, a partition can stay offline if unclean leader election is disabled.
    next: >-
      Run kafka-topics --describe and restart a broker that the output lists in the Isr or Elr field. If both fields are empty, restart a broker from the LastKnownElr field. An
      unclean election restores the partition immediately but loses any records that the new leader lacks.
    see: [lose-the-data-or-wait-for-it, last-leader-returns, r33-jepsen-2013-fixed, r40-unclean-by-default-fixed, r26-kafka-19522-fixed]
  - name: UnderMinIsrPartitionCount
    words: [UnderMinIsrPartitionCount, "UnderMinIsrPartitionCount > 0", under min ISR, below min ISR]
    by: a leader
    is: harm
    means: >-
      The ISR is smaller than min.insync.replicas, so the leader rejects acks=all writes. Without eligible leader
      replicas (ELR), a power failure on the last ISR member can lose committed records.
    releases: The ISR can fall below the minimum in all releases. ELR is available since 4.0.
    next: >-
      Restore the other replicas before you restart the last ISR member. If you must stop that broker, use a controlled
      shutdown.
    see: [R24, R27, append-needs-min-isr, strict_min_isr_hw]
  - name: AtMinIsrPartitionCount
    words: [AtMinIsrPartitionCount, "AtMinIsrPartitionCount > 0", at min ISR]
    by: a leader
    is: normal
    means: >-
      The ISR has exactly min.insync.replicas members. If one more replica fails, the leader rejects acks=all writes.
    releases: all
    next: Find out which replicas are missing from the ISR.
    see: [min_insync_replicas, two-failures-make-it-unavailable, append-needs-min-isr]
  - name: UnderReplicatedPartitions
    words: [UnderReplicatedPartitions stays up, UnderReplicatedPartitions, under-replicated partitions, follower cannot rejoin the ISR, ISR does not grow back, ISR never recovers, out of sync replica]
    by: a leader
    is: depends
    means: >-
      This metric counts partitions that have a replica outside the ISR. A nonzero value is normal while a broker is down. If the value stays above 0 with all brokers running, a follower is failing to rejoin the ISR. There are several possible causes. First, the follower's fetcher thread may have died. Second, under continuous writes, the follower may never quite catch up with the leader. Third, in ZooKeeper mode, the leader's ISR updates may be failing because its cached zkVersion is stale. Fourth, the bug KAFKA-13790 makes the leader keep raising the start offset of its leader epoch. A follower must reach that offset before it can rejoin the ISR.
    releases: >-
      All releases have this metric. A stale zkVersion can keep a follower out of the ISR in Kafka 2.6 and earlier. Continuous writes can do so in 0.10.1 and earlier. A dead fetcher thread can do so in 2.2 and earlier.
    next: Check the leader's log for rejected ISR changes and the follower's log for fetcher errors.
    see: [R09, R10, KAFKA-4485, R23, R28, KAFKA-8346]
  - name: isr-shrinks-and-expands
    words:
      - IsrShrinksPerSec and IsrExpandsPerSec in step
      - IsrShrinksPerSec
      - IsrExpandsPerSec
      - ISR shrinks and grows
      - ISR flaps
      - ISR flapping
    by: a leader
    is: depends
    means: >-
      When both metrics rise together, the ISR is flapping, which means that followers repeatedly leave and rejoin it. A slow or throttled follower can make the ISR flap in any release. Up to Kafka 2.0, a bug also makes the ISR flap on idle partitions. Since 3.7, the ISR can also flap while it is smaller than min.insync.replicas. In that state, the high watermark stops advancing, but acks=1 writes keep extending the leader's log. A follower rejoins the ISR as soon as it reaches the high watermark. Because the high watermark is stalled, that follower may still be far behind the leader. No records are lost, but the lagging follower may soon be removed from the ISR again.
    releases: The ISR can flap in all releases. Flapping on idle partitions affects releases up to 2.0. Flapping below min.insync.replicas affects 3.7 and later.
    next: >-
      Check whether the partition has traffic, whether its ISR is below min.insync.replicas, and how far the follower
      lags.
    see: [R11, R27, KAFKA-19996, KAFKA-4313, newcomer-caught-up]
  - name: FailedIsrUpdatesPerSec
    words: [FailedIsrUpdatesPerSec, "FailedIsrUpdatesPerSec > 0", ISR update failed]
    by: a leader
    is: depends
    means: >-
      A leader's ISR change was rejected. Since KIP-497, the leader normally learns the latest partition state and tries
      again. Before Kafka 2.7, a leader with a stale zkVersion can keep failing to update the ISR in ZooKeeper (KAFKA-2729). A leader may also stop
      retrying after a controller failover (KAFKA-14154).
    releases: KAFKA-2729 affects releases up to 2.6. KAFKA-14154 is fixed in 3.3.
    next: Search the leader's server log for "Cached zkVersion". Also look for FENCED_LEADER_EPOCH errors around the time of a controller failover.
    see: [R09, R22, LoseAnswer, Resend, pending-change-under-way]
  - name: ActiveControllerCount
    words: [ActiveControllerCount, two active controllers]
    by: the controllers
    is: harm
    means: >-
      If the sum of this metric across the cluster is above 1, more than one controller considers itself active. With ZooKeeper up to Kafka 2.0, the
      former controller can overwrite the new controller's decisions. The partition can then have two leaders in the same leader epoch, and committed records can be lost.
    releases: A former controller can overwrite partition state in releases up to 2.0. Later releases check the controller epoch on each write to ZooKeeper.
    next: Check whether the former controller had a long pause or an expired session.
    see: [KAFKA-6082, deposed_controller_writes, one-leader-per-epoch]
