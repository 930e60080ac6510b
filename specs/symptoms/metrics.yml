kind: metric
entries:
  - name: UncleanLeaderElectionsPerSec
    words: [UncleanLeaderElectionsPerSec, unclean leader election happened]
    by: the controller
    is: harm
    means: >-
      The controller elected a replica that may lack committed records. Acknowledged records may be lost, and new
      records may reuse the offsets of the lost records. Nothing is lost if the new leader had every committed record. With eligible leader replicas (ELR) enabled, this metric can
      rise even if unclean.leader.election.enable is false. The reason is that the controller re-elects the last leader
      when the ISR and the ELR are both empty, and counts that election as unclean.
    releases: Unclean elections are possible in all releases, and are enabled by default up to 0.10.2.
    next: >-
      Identify the partition, and back up its data on the previous leader. If ELR is enabled, check whether every
      replica had an unclean shutdown. In that case, the controller had no replica that was certain to have all
      committed records.
    see: [jepsen-2013-broken, unclean-election-by-default-broken, unclean_elections, recovery, offline-partition-unclean-election]
  - name: ElectionFromEligibleLeaderReplicasPerSec
    words: [ElectionFromEligibleLeaderReplicasPerSec, election from eligible leader replicas]
    templates: [elr-election]
    by: the controller
    is: remedy
    means: >-
      No ISR member was available, so the controller elected an eligible leader replica (ELR). That replica has every
      committed record.
    releases: Such elections occur since 4.0, and only if ELR is enabled (eligible.leader.replicas.version=1). The metric exists since 4.1.
    next: Find out why the ISR fell below min.insync.replicas.
    see: [elr, last-replica-standing-broken, hw-within-eligible, elr-complete]
  - name: OfflinePartitionsCount
    words: [OfflinePartitionsCount, "OfflinePartitionsCount > 0", partition is offline, no leader for the partition, recover a partition without a leader, leader none]
    templates: [partition-offline]
    by: the controller
    is: depends
    means: >-
      A partition has no leader because none of the replicas that may safely lead it is available. The controller
      normally waits until a replica that has every committed record comes back. Waiting does not lose records. With
      eligible leader replicas (ELR), setting min.insync.replicas during the outage erases every candidate, and waiting
      then never ends the outage. Disabling ELR during the outage can have the same effect.
    releases: In all releases, a partition can stay offline if unclean leader election is disabled.
    next: >-
      Do not set min.insync.replicas or disable ELR now. If ELR was disabled, run `mc why elr-disabled`. Otherwise, set
      unclean.leader.election.enable=false for the topic before you start any broker. Then run
      kafka-topics --describe and restart a broker that the output lists in the Isr or Elr field. If Isr and Elr are
      both empty, restart the broker in the LastKnownElr field. If the broker lost power or its disk, first copy the
      other replicas' data, because they delete the records that the new leader lacks. If all three fields are empty,
      only an unclean election ends the outage, with these steps.
    procedure: recover-by-election
    see: [offline-partition-waits-for-elr, last-leader-returns, jepsen-2013-fixed, unclean-election-by-default-fixed, kafka-19522-fixed, min-isr-outage-progress-broken]
  - name: UnderMinIsrPartitionCount
    words: [UnderMinIsrPartitionCount, "UnderMinIsrPartitionCount > 0", under min ISR, below min ISR]
    by: a leader
    is: harm
    means: >-
      The ISR is smaller than min.insync.replicas, so the leader rejects acks=all writes. Without eligible leader
      replicas (ELR), a power failure on the last ISR member can lose committed records.
    releases: The metric exists since 1.0. ELR is available since 4.0.
    next: >-
      If only one broker is left in the ISR, do not restart it until other replicas have rejoined. If you must stop that
      broker, use a controlled shutdown so that it flushes its log.
    see: [last-replica-standing-broken, kafka-19996-broken, append-needs-min-isr, strict_min_isr_hw]
  - name: AtMinIsrPartitionCount
    words: [AtMinIsrPartitionCount, "AtMinIsrPartitionCount > 0", at min ISR]
    by: a leader
    is: normal
    means: >-
      The ISR has exactly min.insync.replicas members. If one more replica fails, the leader rejects acks=all writes.
    releases: The metric exists since 2.3.
    next: Find out which replicas are missing from the ISR.
    see: [min_insync_replicas, two-failures-make-it-unavailable, append-needs-min-isr]
  - name: UnderReplicatedPartitions
    words: [UnderReplicatedPartitions, UnderReplicatedPartitions stays up, under-replicated partitions, follower cannot rejoin the ISR, ISR does not grow back, ISR never recovers, out of sync replica]
    by: a leader
    is: depends
    means: >-
      This metric counts partitions that have a replica outside the ISR. A nonzero value is normal while a broker is
      down. If the value stays above 0 with all brokers running, a follower is failing to rejoin the ISR. There are
      several possible causes. The follower's fetcher thread may have died. Under continuous writes, the follower may
      always be slightly behind, so the leader never counts it as caught up. ZooKeeper, if the cluster uses it, may be
      rejecting the leader's ISR updates because the leader's cached partition state (zkVersion) is outdated. Finally, the follower may be unable to reach the start offset of the current leader epoch, which it needs to rejoin. With the bug KAFKA-13790, each metadata update moves the epoch's start offset forward.
    releases: >-
      All releases have this metric. Up to 0.10.1, continuous writes can keep a follower out of the ISR. Up to 2.2, an
      error in one partition can kill the follower's fetcher thread. Up to 2.6, an outdated zkVersion can block the
      leader's ISR updates.
    next: Search the leader's server log for rejected ISR changes, and the follower's server log for fetcher errors.
    see: [kafka-2729-broken, kafka-4485-progress-broken, KAFKA-4485, kafka-13790-broken, kafka-15608-broken, KAFKA-8346]
  - name: isr-shrinks-and-expands
    words:
      - IsrShrinksPerSec and IsrExpandsPerSec rise together
      - IsrShrinksPerSec and IsrExpandsPerSec in step
      - IsrShrinksPerSec
      - IsrExpandsPerSec
      - ISR shrinks and grows
      - ISR flaps
      - ISR flapping
    by: a leader
    is: depends
    means: >-
      If IsrShrinksPerSec and IsrExpandsPerSec rise together, followers are repeatedly leaving and rejoining the ISR,
      which is called flapping. A slow or throttled follower can make the ISR flap in any release. Up to Kafka 2.0, a
      bug also makes the ISR flap on idle partitions. Since 3.7, the ISR can also flap while it is smaller than
      min.insync.replicas. While the ISR is that small, the high watermark stands still, but acks=1 writes keep
      extending the leader's log. A follower only has to reach the high watermark to rejoin the ISR, so it can rejoin
      while still far behind the leader. The leader may then remove the follower again for lagging. Flapping loses no
      records.
    releases: >-
      The ISR can flap in all releases. Releases up to 2.0 can flap on idle partitions. Releases since 3.7 can flap
      while the ISR is smaller than min.insync.replicas.
    next: >-
      Check whether the partition has traffic, whether its ISR is below min.insync.replicas, and how far the follower
      lags.
    see: [kafka-7152-broken, kafka-19996-broken, KAFKA-19996, KAFKA-4313, newcomer-caught-up]
  - name: FailedIsrUpdatesPerSec
    words: [FailedIsrUpdatesPerSec, "FailedIsrUpdatesPerSec > 0", ISR update failed]
    by: a leader
    is: depends
    means: >-
      A leader's request to change the ISR was rejected. Since Kafka 2.7 (KIP-497), the leader normally learns the
      latest partition state and tries again. Before 2.7, ZooKeeper can reject every attempt because the leader's cached
      partition state (zkVersion) is outdated (KAFKA-2729). Another bug can make a leader stop retrying after a
      controller failover (KAFKA-14154).
    releases: >-
      The zkVersion bug (KAFKA-2729) affects releases up to 2.6. The controller failover bug (KAFKA-14154) is fixed in
      3.3.
    next: Search the leader's server log for "Cached zkVersion". Also look for FENCED_LEADER_EPOCH errors around the time of a controller failover.
    see: [kafka-2729-broken, kafka-14154-broken, LoseAnswer, Resend, pending-change-under-way]
  - name: ActiveControllerCount
    words: [ActiveControllerCount, two active controllers]
    by: the controllers
    is: harm
    means: >-
      If the sum of this metric across the cluster is above 1, more than one controller considers itself active. In
      Kafka 2.0 and earlier, a former controller can overwrite the leader and ISR that the new controller stored in
      ZooKeeper. The partition can then have two leaders in the same leader epoch, and committed records can be lost.
    releases: >-
      A former controller can overwrite partition state in releases up to 2.0. Later releases prevent the overwrite by
      checking the controller epoch on each write to ZooKeeper.
    next: Check whether the former controller had a long pause or an expired session.
    see: [KAFKA-6082, deposed_controller_writes, one-leader-per-epoch]
