kind: phrase
entries:
  - name: data loss
    words: [data loss, lost messages, missing records, records are gone, messages lost, losing data, messages disappeared, records vanished, lost an acknowledged record, acks=all data lost]
    by: producers and consumers
    is: harm
    means: >-
      With acks=1, a leader change loses records that only the former leader had. With acks=all, a power failure on the
      last ISR member can lose records unless eligible leader replicas (KIP-966) are enabled. If min.insync.replicas is
      1, a single power failure can lose records in any release. Records can also be lost if a broker restarts so
      quickly after a power failure that the controller leaves it in the ISR (KAFKA-18106). Unclean leader election can
      lose records, and so can a broker that rejoins the ISR after a disk replacement (KAFKA-14139). Older releases have
      further data loss bugs (KAFKA-7128, KAFKA-1211, KAFKA-13141). Finally, a rare race can lose records if a broker
      loses leadership and quickly regains it.
    releases: >-
      All releases can lose records. Which causes apply depends on your release and on settings such as
      acks,
      min.insync.replicas and eligible.leader.replicas.version.
    next: >-
      Back up the data of all replicas. To check for lost records, pass the logs of all brokers and controllers to `mc
      validate`. To check by hand instead, search each broker's server log for "Truncating to offset N". Then look up
      the high watermark that the broker had just before it truncated. You can find that high watermark in state-change.log, in the partition's previous "Follower ... starts at" line (2.6 and later). If the truncation offset N is below that high watermark,
      the broker deleted committed records. This manual check can miss lost records, because a follower's high watermark
      can lag behind the leader's, especially after a restart. Do not rely on Kafka to warn you, because some releases
      truncate committed records without logging a warning (KAFKA-19474).
    see: [last-replica-standing-broken, kafka-18106-broken, unflushed-writes-broken, unclean-election-by-default-broken, jepsen-2013-broken, kafka-14139-broken, kafka-7128-broken, kafka-1211-broken, kafka-13141-broken, reelected-leader-stale-offsets, acked-one-lost, committed-on-leader]
  - name: two leaders
    words: [two leaders, split brain, zombie, zombie leader, two brokers lead, two brokers think that they are the leader, stale leader]
    by: brokers
    is: depends
    means: >-
      After an election, the former leader keeps acting as leader until it learns that it was replaced. The former
      leader normally cannot commit records, because the followers in its ISR no longer fetch from it. However, a leader
      that is the only ISR member needs no followers to commit. If an unclean election replaces such a leader, it can
      keep committing records until it learns of the election. Two leaders in the same leader epoch indicate a bug.
    releases: >-
      In all releases, a former leader and the new leader can act as leader at the same time,
      each in its own leader epoch.
      Up to 2.0, a former controller could also create two leaders in the same epoch (KAFKA-6082).
    next: Compare the leader epochs of the two brokers. The broker with the lower epoch is the former leader.
    see: [one-leader-per-epoch, kafka-6880-broken, kafka-13141-broken, jepsen-2013-broken, kafka-14296-broken, commit_by, former-leader-alter-partition-rejected]
  - name: consumer goes back
    words: [latest offset decreases, consumer goes back, consumer read a record that later does not exist, record that was read and is gone, negative consumer lag, consumer lag is negative, latest offset went back, latest offset goes back, latest offset, offset lookup goes back, log end offset went back, offsets go backwards, offsets going backwards after a leader election, offset went backwards after a leader change, non-monotonic offsets, KAFKA-2334]
    by: consumers
    is: depends
    means: >-
      The latest offset that clients see can decrease after a leader change. Up to Kafka 2.1, a new leader can report an
      outdated high watermark as the latest offset. In any release, a former leader can report an outdated offset until
      it learns that it was replaced. A lower latest offset does not by itself mean that records are lost. Committed
      data has been lost, however, if a record disappears after a consumer has read it from the leader. In Kafka 2.8.0
      to 3.4.0, a consumer could also read an uncommitted record from a follower (KAFKA-14704).
    releases: >-
      Since 2.2 (KIP-207, KAFKA-2334), a new leader returns an error instead of an outdated latest offset. A former leader can still
      report an outdated offset.
    next: If records are missing from the log, look for an unclean leader election or a power failure.
    see: [latest-offset-goes-back-broken, KIP-207, latest-offset-monotone, consumer-repeatable, kafka-14704-broken, kafka-9807-broken]
  - name: lost broker
    words: [lost broker, broker is lost for good, broker never comes back, dead broker, machine is gone, lost disk, disk replaced, broker came back with an empty disk]
    by: operators
    is: depends
    means: >-
      With three replicas and min.insync.replicas=2, losing one broker loses no committed records, and writes continue.
      If two brokers never return, acks=all writes are blocked until you reassign their replicas to other brokers. If
      the surviving broker was in the ISR when the other two failed, no committed records are lost. If the only ISR
      member never returns, the partition stays offline until an unclean election takes place. That election can lose
      records. Before Kafka 3.5, a broker could be added to the ISR just after it had restarted with an empty disk
      (KAFKA-14139). With eligible leader replicas (ELR), a broker that restarts without one of several log directories
      can be elected with an empty log (KAFKA-21954).
    releases: all
    next: >-
      Pass --without "Restart b1" to `mc check` to check a scenario in which a broker never returns. With that flag, mc
      never restarts the broker named b1 after it stops.
    see: [Restart, two-failures-make-it-unavailable, last-leader-returns, kafka-14139-broken, kafka-21954-broken, reassignments]
  - name: power failure
    words: [power failure, power outage, all replicas restart uncleanly, rack power, power loss, page cache lost, all machines lost power]
    by: operators
    is: harm
    means: >-
      A power failure loses the records that a broker has not flushed. Committed records survive one power failure if
      another ISR member or an eligible leader replica (ELR) takes over. If all replicas lose power, committed records
      can be lost in every Kafka release. Even with ELR, the controller then has no safe candidate and re-elects the
      last leader, which may have lost unflushed records.
    releases: all
    next: >-
      If all replicas lost power, copy their data first. The controller waits for the last leader, even if that broker
      lost records, so the order of restarts does not protect them. To keep the most records, start only the replica
      with the highest last leader epoch and then the highest log end offset. Elect it with kafka-leader-election.sh
      --election-type unclean, and then start the others. To reduce the risk, spread replicas across racks. If several
      racks can lose power together, also flush every write to disk with flush.messages=1.
    see: [LossyCrash, power_failures, last-replica-standing-broken, two-power-failures, kafka-7414-power-failure-broken, fsync_each_write]
  - name: rolling restart
    words: [rolling restart, controlled shutdown, restart all brokers, clean restart]
    by: operators
    is: normal
    means: >-
      A rolling restart with controlled shutdowns normally loses no acks=all records. The exception is a rare race in
      which a broker loses leadership and regains it without noticing either change. With acks=1, each leader change
      loses the records that only the former leader had. If min.insync.replicas equals the replication factor, acks=all
      writes are rejected while each broker is down.
    releases: >-
      Rolling restarts carry these risks in all releases. Before 3.6, acks=all requests can also time out during a
      rolling restart (KAFKA-15021).
    next: Wait until UnderReplicatedPartitions is 0 before you restart the next broker.
    see: [rolling-restart, controlled_shutdowns, ShutDown, acked-one-lost, kafka-15021-broken, reelected-leader-controlled-shutdown]
  - name: leaders move
    words: [leaders move without a failure, leadership moves back and forth, nobody fails, leader election storm]
    by: operators
    is: depends
    means: >-
      Two leader changes in quick succession can lose an acknowledged record, even if no broker fails. For example,
      leadership moves from broker A to broker B and back to A before A notices. While B leads, the followers delete a
      record that they had fetched from A. Broker A still believes that the followers have that record, so A
      acknowledges it to the producer. This race is rare, but no Kafka setting or release prevents it.
    releases: This race affects releases 2.1 to 4.4. Before 2.1, other bugs can lose records during leader changes.
    next: Wait until all replicas have learned of a leader change before you move leadership again.
    see: [reelected-leader-stale-offsets, planned_elections, isr-recorded-sound, reelection_resets_follower_state]
  - name: follower ahead of its leader
    words: [follower's high watermark is above the leader's log end, follower ahead of the leader, high watermark above the new leader's end, follower has more records than the leader]
    by: brokers
    is: harm
    means: >-
      If a follower's high watermark is above the new leader's log end offset, the leader is missing a committed record.
      The new leader may have won an unclean election, or lost unflushed records in a power failure (KIP-966,
      KAFKA-18106). Up to Kafka 2.0, two bugs can also produce a leader that lacks committed records (KAFKA-1211,
      KAFKA-7128). A broker that loses leadership and quickly regains it can also commit a record that a follower has
      meanwhile deleted. If that follower is elected next, the record is missing from the leader. It is normal, however,
      for a follower's log to be longer than the new leader's if the extra records are uncommitted.
    releases: all
    next: >-
      To check for lost records, pass the logs of all brokers and controllers to `mc validate`. Do not rely on Kafka to
      warn you, because some releases truncate committed records without logging a warning (KAFKA-19474).
    see: [committed-on-leader, unclean-election-by-default-broken, kafka-1211-broken, kafka-7128-broken, last-replica-standing-broken, kafka-18106-broken, reelected-leader-stale-offsets]
  - name: replicas differ
    words: [replicas differ, logs diverge, divergent logs, replica verification fails, different records at one offset, same offset twice]
    by: differences that consumers or the kafka-replica-verification tool detect
    is: harm
    means: >-
      Two replicas have different records at the same offset. Above the high watermark, such a difference is normal until the
      follower truncates. A difference below the high watermark usually means that one replica has lost a committed record. In Kafka 2.8.0 to 3.4.0, a follower could briefly raise its high watermark over records that it was about to truncate (KAFKA-14704). Kafka does not automatically repair logs that differ below the high watermark.
    releases: >-
      Truncation to the high watermark can make logs differ before 0.11 (fixed by KIP-101). Later bugs can too: KAFKA-6361
      before 2.0.0 (fixed by KIP-279), KAFKA-7164 before 2.0.1, KAFKA-6880 before 2.1.0 (fixed by KIP-320), and
      KAFKA-13141 in 2.8.0. An unclean election can make logs differ in any release.
    next: Compare the leader-epoch-checkpoint files of the replicas.
    see: [log-matching-below-hw, committed-stable, kafka-13141-broken, kafka-6361-broken, kafka-6880-broken, KAFKA-18723]
  - name: acks=all hangs
    words: [acks=all hangs, producer hangs, high watermark stuck, high watermark does not advance, high watermark stands still, produce latency after a leader change]
    by: producers
    is: depends
    means: >-
      acks=all requests wait because the high watermark is not advancing. A follower in the ISR may have stopped
      fetching, or the leader may be unable to complete an ISR change. Before Kafka 3.6, the high watermark could also
      wait for a follower that had already left the ISR because it was fenced or shutting down. Since 3.7, the high
      watermark does not advance while the ISR is below min.insync.replicas. The stall loses no records.
    releases: >-
      In all releases, a slow follower stalls acks=all requests until the leader removes it from the ISR. Up to 2.6, a
      leader with outdated ZooKeeper state cannot remove that follower at all (KAFKA-2729). In 2.7 to 3.0, the high
      watermark may not advance after the ISR shrinks (KAFKA-13091). Before 3.3, a controller failover can block ISR
      changes (KAFKA-14154). Before 3.6, a follower's controlled shutdown can stall the high watermark (KAFKA-15021).
    next: To find a slow follower, compare the log end offsets of the ISR members. Also look for rejected ISR changes in the leader's server log.
    see: [hw-advances, produce-answered, kafka-13091-broken, kafka-15021-broken, kafka-2729-broken, kafka-14154-broken, strict_min_isr_hw]
  - name: leader epoch not raised
    words: [leader epoch is not raised when a replica is removed, safe not to raise the leader epoch, reassignment without a new leader epoch, KAFKA-15324]
    by: developers of Kafka
    is: depends
    means: >-
      Kafka raises the leader epoch when a reassignment removes a replica. KAFKA-15324 proposed keeping the same leader
      epoch instead, but the change was never merged. To try the proposal in mc, set the model constant
      reassignment_raises_epoch=never. The risk is that a leader that has not yet learned of the removal asks the
      controller to add the removed replica to the ISR. If the leader epoch is unchanged, the controller cannot use the
      epoch to recognize that request as outdated. The controller must therefore check that every proposed ISR member is
      still assigned to the partition. With that check, mc finds no data loss, although only small configurations have
      been checked. Kafka 2.8 in ZooKeeper mode lacks the check, so with the proposal a removed replica could rejoin the
      ISR.
    releases: Only releases before 0.8.1 remove a replica without raising the leader epoch (KAFKA-1097).
    next: >-
      To see the proposal with the controller's check, run `mc check kafka-15324-search`. To see it without the check,
      run `mc check kafka-15324-assignment-not-checked`.
    see: [KAFKA-15324, reassignment_raises_epoch, controller_checks_replicas, KAFKA-1097, KAFKA-1170]
  - name: reassignment
    words: [reassignment, partition reassignment, kafka-reassign-partitions, replica removed, moving partitions, StopReplica]
    templates: [reassignment, reassignment-completed]
    by: operators
    is: depends
    means: >-
      A reassignment adds the new replicas, waits for them to join the ISR, and then removes the old replicas. In KRaft
      mode up to Kafka 3.7, the controller removes the old replicas even if a replica that stays assigned is out of
      sync. The ISR can then end up smaller than min.insync.replicas (KAFKA-15665). In ZooKeeper mode up to Kafka 2.5,
      it is unsafe to remove a replica from a broker and then add it back. The controller's StopReplica request for the
      removal can arrive late, and the broker then deletes the replica that was just added back (KAFKA-9539).
    releases: all
    next: Check that all target replicas are in the ISR before you treat a reassignment as complete.
    see: [reassignment, KAFKA-15665, KAFKA-9539, KAFKA-5758, KAFKA-1097, reassignment-ends-in-sync]
  - name: controller fail-over
    words: [controller fail-over, controller failover, deposed controller, controller election]
    by: the controller
    is: depends
    means: >-
      In a controller failover, another node takes over as the active controller. In Kafka 2.0 and earlier, a former
      controller can overwrite the leader and ISR that the new controller stored in ZooKeeper. Before 3.3, a partition
      leader can stop making ISR changes after the former controller rejects one of its requests. With KRaft, a former
      controller cannot overwrite partition state, because it cannot commit to the metadata log.
    releases: Up to 2.0, a former controller can overwrite partition state (KAFKA-6082). Before 3.3, a former controller can block ISR changes (KAFKA-14154).
    next: Look for partitions whose ISR has stopped changing since the failover.
    see: [controller_failovers, KAFKA-6082, kafka-14154-broken, single_controller]
  - name: upgrade
    words: [upgrade from ZooKeeper, migration from ZooKeeper, KRaft migration, ZooKeeper migration]
    by: operators
    is: depends
    means: >-
      During a migration to KRaft, brokers in ZooKeeper mode ignore LeaderAndIsr requests that do not increase the
      leader epoch. In development builds before 3.6.0, the controller could shrink the ISR without raising the leader
      epoch, so the leader ignored the change (KAFKA-15109). A reassignment can also stall during the migration, because
      the leader ignores the request that announces the new replica (KAFKA-16121).
    releases: 3.4 to 3.9
    next: Finish all reassignments before you start the migration.
    see: [zk_mode_brokers, KAFKA-15109, KAFKA-16121, migration_shrink_keeps_leader_epoch]
  - name: reassignment stuck
    words:
      - "reassignment stuck"
      - "stuck reassignment"
      - "reassignment is stuck"
      - "reassignment never completes"
    by: operators
    is: depends
    means: >-
      A reassignment cannot finish until the new replicas join the ISR. A target broker may be down, its fetcher may
      have failed, or the replication throttle may be below the write rate. A replica that stays assigned, but is out
      of the ISR, can also block the reassignment. The old replicas keep their records in the meantime.
    releases: >-
      All releases wait for the new replicas. Since 4.3 (KAFKA-19975), Kafka waits for the other target replicas only if
      the reassignment lowers the replication factor.
    next: >-
      Run `kafka-reassign-partitions.sh --list` to find the target replicas, and compare them with the ISR. On the
      brokers that are missing from the ISR, look for fetcher errors and check that the replication lag is decreasing.
    see: [reassignment-ends-in-sync, KAFKA-16121, completes_with_lagging_replica]
  - name: offline leader shrinks the ISR
    words: [KAFKA-7837, leader with a failed log directory shrinks the ISR]
    by: a leader
    is: left out
    means: >-
      A leader must not shrink the ISR of a partition whose log directory has failed. With KAFKA-7837, the periodic check
      for lagging followers could miss a partition that went offline during the check, and still remove its followers.
      The partition can then be left without an ISR member that can lead. mc's model does not have this race.
    releases: The bug affects ZooKeeper mode, and was fixed in January 2019.
    left_out: the race of KAFKA-7837
    next: >-
      Repair the leader's log directory and keep its data. An empty directory, or an unclean election of a follower, can
      lose records.
    see: [dir_failures]
