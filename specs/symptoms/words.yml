kind: phrase
entries:
  - name: data loss
    words: [data loss, lost messages, missing records, records are gone, messages lost, losing data, messages disappeared, records vanished, lost an acknowledged record, acks=all data lost]
    by: producers and consumers
    is: harm
    means: >-
      With acks=1, a leader change loses records that only the former leader had. With acks=all, a power failure on the last ISR member can lose records unless eligible leader replicas (KIP-966) are enabled. If min.insync.replicas is 1, a single power failure can lose records in any release. Records can also be lost if a broker loses power and registers again before the controller fences it (KAFKA-18106). Other causes are unclean leader election, a replaced disk (KAFKA-14139) and older bugs (KAFKA-7128, KAFKA-1211, KAFKA-13141). Finally, records can be lost when leadership moves away from a broker and quickly back.
    releases: All releases can lose records. The possible causes depend on the release, the acks and min.insync.replicas settings, and whether eligible leader replicas are enabled.
    next: >-
      Back up the data of all replicas. To check for lost records, pass the logs of all brokers and controllers to `mc validate`. To check by hand, search each broker's server log for "Truncating to offset N". In the same broker's state-change.log, find the partition's last "Follower ... starts at" line before the truncation. That line shows the follower's high watermark. If offset N is below that high watermark, the broker deleted committed records. The manual check can miss a loss, because a follower does not always know the latest high watermark, especially after a restart. Some releases log no warning when they truncate committed records (KAFKA-19474).
    see: [R24, R25, R34, R40, R33, R19, R05, R01, R14, reelected-leader-keeps-remotes, acked-one-lost, committed-on-leader]
  - name: two leaders
    words: [two leaders, split brain, zombie, zombie leader, two brokers lead, two brokers think that they are the leader, stale leader]
    by: brokers
    is: depends
    means: >-
      After an election, the former leader keeps acting as leader until it learns that it was replaced. The former leader normally
      cannot commit records. However, a leader that is the only ISR member commits records without waiting for followers. Such a leader can keep committing after an unclean election has replaced it. Two
      leaders in the same leader epoch indicate a bug.
    releases: In all releases, two brokers can act as leader in different epochs. Up to 2.0, a former controller could also create two leaders in the same epoch (KAFKA-6082).
    next: Compare the leader epochs of the two brokers. The broker with the lower epoch is the former leader.
    see: [one-leader-per-epoch, R04, R14, R33, R37, commit_by, deposed-leader-is-not-listened-to]
  - name: consumer goes back
    words: [consumer goes back, consumer read a record that later does not exist, record that was read and is gone, negative consumer lag, consumer lag is negative, latest offset went back, latest offset goes back, latest offset, offset lookup goes back, log end offset went back]
    by: consumers
    is: depends
    means: >-
      Up to Kafka 2.1, a new leader can report a stale high watermark as the latest offset. Later releases prevent a new leader from doing so, but a former leader can still report a stale offset until it learns that it was replaced. A stale latest offset does not mean that records are lost. However, if a consumer read a record from the leader and that record later disappears, a committed record was lost. In Kafka 2.8.0 to 3.4.0, a consumer could also read an uncommitted record from a follower (KAFKA-14704).
    releases: Since 2.2 (KIP-207), only a former leader can report a stale latest offset.
    next: If records are missing from the log, look for an unclean leader election or a power failure.
    see: [R38, KIP-207, latest-offset-monotone, consumer-repeatable, R15, R39]
  - name: lost broker
    words: [lost broker, broker is lost for good, broker never comes back, dead broker, machine is gone, lost disk, disk replaced, broker came back with an empty disk]
    by: operators
    is: depends
    means: >-
      With three replicas and min.insync.replicas=2, losing one broker loses no committed records, and writes continue.
      If two brokers never return, acks=all writes are blocked until you reassign their replicas to other brokers. If the surviving broker was in the ISR when the other two failed, no committed records are lost. If the only ISR member never returns, the partition stays offline until an unclean election takes place. That election can lose records. Before Kafka 3.5, a broker with an empty disk could join the ISR.
    releases: all
    next: To model a broker that never returns, pass --without "Restart b1" to `mc check`. That flag disables the model action that restarts broker b1.
    see: [Restart, two-failures-make-it-unavailable, last-leader-returns, R19, reassignments]
  - name: power failure
    words: [power failure, power outage, all replicas restart uncleanly, rack power, power loss, page cache lost, all machines lost power]
    by: operators
    is: harm
    means: >-
      A power failure loses the records that a broker has not flushed. Committed records survive one power failure if
      another ISR member or an eligible leader replica (ELR) takes over. If all replicas lose power, committed records can be lost in every Kafka release. ELR does not prevent this loss, because the controller falls back to the previous leader, whose log may be incomplete.
    releases: all
    next: >-
      If all replicas lost power, first restart the broker that has the most records. To reduce the risk, spread replicas across racks. If several racks can lose power together, also set flush.messages=1.
    see: [LossyCrash, lossy_crashes, R24, v17-two-lossy-crashes, R36, fsync_each_write]
  - name: rolling restart
    words: [rolling restart, controlled shutdown, restart all brokers, clean restart]
    by: operators
    is: normal
    means: >-
      A rolling restart with controlled shutdowns normally loses no acks=all records. The exception is a rare race in
      which leadership moves away from a broker and back before that broker notices. With acks=1, records that only the former
      leader had are lost. If min.insync.replicas equals the replication factor, acks=all writes are rejected while each
      broker is down.
    releases: This entry applies to all releases. Before 3.6, acks=all requests can also time out during a rolling restart (KAFKA-15021).
    next: Wait until UnderReplicatedPartitions is 0 before you restart the next broker.
    see: [rolling-restart, clean_stops, ShutDown, acked-one-lost, R21, reelected-leader-after-a-clean-stop]
  - name: leaders move
    words: [leaders move without a failure, leadership moves back and forth, nobody fails, leader election storm]
    by: operators
    is: depends
    means: >-
      Leadership can move away from a broker and back before that broker notices. While another broker leads, the followers may truncate their logs. The re-elected broker still trusts the follower offsets that it recorded before that truncation. The broker can
      then acknowledge a record that no follower has. The race is rare, but no setting or release prevents it.
    releases: This race affects 2.1 to 4.4. In earlier releases, leader changes can also lose records because of other bugs.
    next: Wait until all replicas have learned of a leader change before you move leadership again.
    see: [reelected-leader-keeps-remotes, elections, isr-recorded-sound, reelection_resets_remotes]
  - name: follower ahead of its leader
    words: [follower's high watermark is above the leader's log end, follower ahead of the leader, high watermark above the new leader's end, follower has more records than the leader]
    by: brokers
    is: harm
    means: >-
      If a follower's high watermark is above the new leader's log end offset, the leader is missing a committed record.
      The cause may be an unclean election or a power failure (KIP-966, KAFKA-18106). Up to Kafka 2.0, the bugs KAFKA-1211 and KAFKA-7128 can also lose committed records. Another cause is a re-elected leader that trusts outdated follower offsets and so commits a record that a follower lacks. In contrast, it is normal after an election for a follower to have uncommitted records that the leader lacks.
    releases: all
    next: >-
      To check for lost records, pass the logs of all brokers and controllers to `mc validate`. Some releases log no
      warning when they truncate committed records (KAFKA-19474).
    see: [committed-on-leader, R40, R01, R05, R24, R25, reelected-leader-keeps-remotes]
  - name: replicas differ
    words: [replicas differ, logs diverge, divergent logs, replica verification fails, different records at one offset, same offset twice]
    by: consumers and the kafka-replica-verification tool
    is: harm
    means: >-
      Two replicas have different records at the same offset. Above the high watermark, such a difference is normal until the
      follower truncates. A difference below the high watermark means that one replica has lost a committed record. Kafka does not automatically repair logs that differ below the high watermark.
    releases: >-
      Bugs can make logs differ in releases up to 2.0 (KIP-101, KAFKA-6361, KAFKA-6880) and in 2.8.0 (KAFKA-13141). An unclean election can make logs differ in any release.
    next: Compare the leader-epoch-checkpoint files of the replicas.
    see: [log-matching-below-hw, committed-stable, R14, R03, R04, R02, KAFKA-18723]
  - name: acks=all hangs
    words: [acks=all hangs, producer hangs, high watermark stuck, high watermark does not advance, high watermark stands still, produce latency after a leader change]
    by: producers
    is: depends
    means: >-
      acks=all requests wait because the high watermark is not advancing. A follower in the ISR may have stopped
      fetching, or an ISR change may be stuck. Before Kafka 3.6, the leader could also keep waiting for a fenced or shutting-down follower that had already left the ISR. Since 3.7, the high watermark does not advance while the ISR is below min.insync.replicas. The
      stall loses no records.
    releases: >-
      In all releases, a slow follower stalls acks=all requests until the leader removes it from the ISR. Four bugs cause longer stalls. They are KAFKA-2729 (up to 2.6), KAFKA-13091 (2.7 to 3.0), KAFKA-14154 (before 3.3) and KAFKA-15021 (before 3.6).
    next: To find a slow follower, compare the log end offsets of the ISR members. Also look for rejected ISR changes in the leader's server log.
    see: [hw-advances, produce-answered, R16, R21, R09, R22, strict_min_isr_hw]
  - name: leader epoch not raised
    words: [leader epoch is not raised when a replica is removed, safe not to raise the leader epoch, reassignment without a new leader epoch, KAFKA-15324]
    by: developers of Kafka
    is: depends
    means: >-
      Kafka raises the leader epoch when a reassignment removes a replica. KAFKA-15324 proposed leaving the epoch unchanged, but was never merged. To model that proposal, set the model constant reassignment_raises_epoch=never. The proposal's risk is that a leader with outdated metadata asks the controller to add the removed replica to the ISR. Without a new leader epoch, that request can look valid. The controller must therefore check that every ISR member is still assigned to the partition. When the controller makes this assignment check, mc finds no data loss, although only small configurations have been checked. The ZooKeeper controller in Kafka 2.8 does not make the check, so the proposal would let a removed replica rejoin the ISR there.
    releases: Only releases before 0.8.1 remove a replica without raising the leader epoch (KAFKA-1097).
    next: Run mc explain KAFKA-15324, and compare the specs kafka-15324-search and kafka-15324-unchecked.
    see: [KAFKA-15324, reassignment_raises_epoch, controller_checks_replicas, KAFKA-1097, KAFKA-1170]
  - name: reassignment
    words: [reassignment, partition reassignment, kafka-reassign-partitions, replica removed, moving partitions, StopReplica]
    templates: [reassignment, reassignment-completed]
    by: operators
    is: depends
    means: >-
      A reassignment adds the new replicas, waits for them to join the ISR, and then removes the old replicas. In KRaft mode up to Kafka 3.7, the controller waits only for the newly added replicas. The controller does not check that the replicas that remain from the old assignment are in sync. Removing the old replicas can therefore leave the ISR smaller than min.insync.replicas. In ZooKeeper mode up to Kafka 2.5, removing a replica and then adding it back is unsafe. The StopReplica request for the removal can arrive late and delete the new copy.
    releases: all
    next: Check that all target replicas are in the ISR before you treat a reassignment as complete.
    see: [reassignment, KAFKA-15665, KAFKA-9539, KAFKA-5758, KAFKA-1097, reassignment-ends-in-sync]
  - name: controller fail-over
    words: [controller fail-over, controller failover, deposed controller, controller election]
    by: the controller
    is: depends
    means: >-
      In a failover, another controller becomes active. With ZooKeeper up to Kafka 2.0, the former controller can
      overwrite the new controller's decisions. Before 3.3, a response from the former controller can stop a leader from
      changing its ISR. With KRaft, a former controller cannot overwrite partition state, because it cannot commit to the metadata log.
    releases: Up to 2.0, a former controller can overwrite partition state (KAFKA-6082). Before 3.3, a former controller can block ISR changes (KAFKA-14154).
    next: Look for partitions whose ISR has stopped changing since the failover.
    see: [controller_failovers, KAFKA-6082, R22, single_controller]
  - name: upgrade
    words: [upgrade from ZooKeeper, migration from ZooKeeper, KRaft migration, ZooKeeper migration]
    by: operators
    is: depends
    means: >-
      During a migration to KRaft, brokers in ZooKeeper mode ignore LeaderAndIsr requests that do not increase the
      leader epoch. In development builds before 3.6.0, the controller could change the ISR without raising the leader epoch, so the leader might never learn of the change. A
      reassignment that starts during the migration may make no progress.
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
      have failed, or the replication throttle may be below the write rate. The old replicas keep their records in the
      meantime.
    releases: all
    next: >-
      Run `kafka-reassign-partitions.sh --list` to find the new replicas. Check their brokers for fetcher errors, and
      check whether their lag decreases.
    see: [reassignment-ends-in-sync, KAFKA-16121]
