kind: configuration
entries:
  - name: min.insync.replicas
    words: [min.insync.replicas, min insync replicas]
    by: brokers and topics
    is: setting
    means: >-
      The leader accepts acks=all writes only if the ISR has at least this many members, counting the leader. Since Kafka
      3.7, the high watermark also stops advancing while the ISR is smaller than this value. With a value of 1, one power failure can lose
      acknowledged records, even with eligible leader replicas (ELR). If the value equals the replication factor,
      stopping even one replica blocks acks=all writes. A value of 2 reduces the risk of loss but does not remove it: without
      ELR, a power failure of the last ISR member can still lose committed records (KIP-966).
    releases: >-
      All releases have this setting. With ELR enabled, you can set it for the cluster or a topic, but not for a single
      broker. Kafka imposes that restriction so that the brokers and the controller use the same minimum.
    next: >-
      Use replication factor 3 with min.insync.replicas=2. If the ISR is too small, lowering min.insync.replicas
      unblocks producers immediately. Records that were already waiting stay uncommitted until the next write. With
      eligible leader replicas (ELR), do not set min.insync.replicas while a partition of the topic is offline. That
      partition then stays offline until an unclean election. Setting the cluster's default has that effect on every
      topic, even if the value is unchanged. Raise the value only while all replicas are in sync, because a stale
      replica can otherwise join the ELR. To raise it, follow these steps.
    procedure: raise-min-isr
    see: [min_insync_replicas, broker_min_insync_replicas, ChangeMinIsr, last-replica-standing-broken, kafka-16540-broken, unflushed-writes-broken, min-isr-outage-progress-broken]
  - name: unclean.leader.election.enable
    words: [unclean.leader.election.enable, unclean leader election, unclean election]
    by: brokers and topics
    is: setting
    means: >-
      If this setting is true, the controller may elect an out-of-sync replica as a last resort. Such an election can
      lose acknowledged records, even without a power failure. New records then reuse the offsets of the lost records.
      Neither min.insync.replicas nor eligible leader replicas (ELR) can prevent this loss. If this setting is false, a
      partition with no live ISR or ELR member stays offline until one returns.
    releases: The default is true up to 0.10.2 and false since 0.11 (KIP-106).
    next: >-
      Keep this setting false. A longer log of an earlier epoch can lack committed records. If you must force an unclean
      election, follow these steps.
    procedure: recover-by-election
    see: [unclean_elections, recovery, jepsen-2013-broken, unclean-election-by-default-broken, unclean-election-lowers-latest-offset]
  - name: replica.lag.time.max.ms
    words: [replica.lag.time.max.ms, lag window]
    by: brokers
    is: setting
    means: >-
      The leader removes a follower from the ISR when the follower has not caught up within this time limit. mc's model
      of Kafka does not measure time, so the model lets any follower exceed the limit at any moment. The model constant
      lag_timeouts limits how many such timeouts can occur in one run. To simulate elapsed time, write an mc script,
      which is a YAML file that lists a fixed sequence of steps. In the script's `clock` section, the key `lag` plays
      the role of replica.lag.time.max.ms.
    releases: The default is 30 seconds since 2.5, and 10 seconds in earlier releases.
    next: >-
      A low value makes followers leave and rejoin the ISR repeatedly. A high value makes acks=all requests wait longer
      for a failed follower.
    see: [lag_timeouts, LagTimeout, caught_up_by_previous_fetch, kafka-7152-broken, kafka-19996-broken]
  - name: flush.messages
    words: [log.flush.interval.messages, flush.messages, log.flush.interval.messages=1, flush.messages=1, log.flush.interval.ms, flush.ms, fsync every write, does flushing every write help]
    by: brokers and topics
    is: setting
    means: >-
      The broker flushes a log to disk after this many records. With a value of 1, power failures lose no acknowledged
      records, but every write costs an fsync. Flushing does not protect against a replaced disk or an unclean leader
      election. Even with flushing, a rare race can lose records if a broker loses leadership and quickly regains it.
    releases: >-
      In 2.7 and later, flushing every write protects acknowledged records from power failures. Earlier releases can
      lose even flushed records because of a log recovery bug (KAFKA-10432). Up to 0.10.2, a follower can also lose
      flushed records by truncating its log too far (KAFKA-1211).
    next: >-
      To reduce the risk of data loss without flushing every write, spread replicas across racks and enable eligible leader replicas.
    see: [fsync_each_write, unflushed-writes-broken, kafka-10432-broken, flushes]
  - name: eligible.leader.replicas.version
    words: [eligible.leader.replicas.version, eligible leader replicas, am I protected by ELR, "feature level eligible.leader.replicas.version 1"]
    by: the whole cluster
    is: setting
    means: >-
      Version 1 of this cluster feature enables eligible leader replicas (ELR). The ELR is a list of replicas that have
      left the ISR but still have every committed record. The controller adds a replica to the ELR if the ISR is smaller
      than min.insync.replicas after that replica leaves. The replica misses no committed records, because the leader
      commits nothing while the ISR is that small. If the ISR becomes empty, the controller can safely elect an ELR
      member. With ELR and min.insync.replicas=N, committed records survive up to N-1 unclean shutdowns.
      Process crashes count towards that limit if any broker loses power.
    releases: >-
      ELR is enabled by default in clusters created with 4.1 or later. In 4.0 and in upgraded clusters, an operator must enable ELR.
    next: >-
      To see whether ELR is enabled, run kafka-features.sh describe and check that this feature is at version 1.
      Upgrading to Kafka 4.1 or later does not enable ELR automatically. With ELR, set min.insync.replicas or disable
      the feature only while no affected partition is offline. Either change can keep that partition offline after every
      broker returns. To enable ELR, follow these steps.
    procedure: enable-elr
    see: [elr, elr-disabled, kip-966, "4.0", "4.1", last-replica-standing-broken, KAFKA-19522, two-power-failures]
  - name: log.dirs
    words: [log.dirs, several log directories, JBOD, remove a log directory, log directory removed, lost log directory]
    by: brokers
    is: setting
    means: >-
      This setting lists the directories that hold a broker's replicas. After a clean shutdown, each directory has a
      clean-shutdown file, and a starting broker reads only the files in the listed directories. If you remove one of
      several directories, the restart therefore counts as clean, although the broker has lost the replicas in that
      directory. With eligible leader replicas (ELR), the controller can elect the broker with an empty log, and the
      other replicas then delete every record (KAFKA-21954).
    releases: The bug affects 4.0 and later if ELR is enabled and the broker has several log directories. No release has a fix.
    next: >-
      Replace a lost directory with a newly formatted one instead of removing it from log.dirs. The new directory has no
      clean-shutdown file, so the controller removes the broker from the ELR.
    see: [kafka-21954-broken, KAFKA-21954, lost_dir_keeps_clean_shutdown, clean_shutdown_detection, elr]
  - name: acks=all
    words: [acks=all, acks=-1, "acks = all", "acks = -1", request.required.acks=-1, acks all]
    by: producers
    is: setting
    means: >-
      With acks=all (or -1), the leader acknowledges a record only after the record is committed. A record is committed
      once every ISR member has it. If the ISR has shrunk, an acknowledged record may have only min.insync.replicas
      copies.
    releases: All releases support acks=all, which is the producer default since 3.0.
    next: >-
      Combine acks=all with replication factor 3 and min.insync.replicas=2. To change an existing topic, follow these
      steps.
    procedure: raise-min-isr
    see: [acks, acked-all-never-lost, acks-one-lost-acks-all-kept, acks-all-not-acknowledged]
  - name: acks=1
    words: [acks=1, "acks = 1", acks=0, acks one]
    by: producers
    is: setting
    means: >-
      With acks=1, the leader acknowledges a record as soon as it appends the record. With acks=0, the producer gets no
      acknowledgment. With acks=0 or acks=1, even a planned leader change loses the records that no follower has fetched
      yet. The lost records were never committed, so no consumer has read them.
    releases: all
    next: Use acks=all for records that must not be lost.
    see: [acked-one-lost, acks-one-lost-acks-all-kept, produce-responses-by-acks, rolling-restart]
  - name: broker.session.timeout.ms
    words: [broker.session.timeout.ms, zookeeper.session.timeout.ms, session timeout, session expired, broker is fenced, session expiry, broker.heartbeat.interval.ms]
    by: brokers
    is: setting
    means: >-
      The controller fences a broker that sends no heartbeat for this long. The fenced broker leaves the ISR, and the
      partitions that it led get new leaders. In mc's model, the constant session_expirations limits how many times
      broker sessions can expire in one run. To let a crashed broker restart before the controller has fenced it, turn
      on the model constant restart_before_fence.
    releases: With KRaft, the default is 9 seconds. With ZooKeeper, the default is 18 seconds since 2.5, and 6 seconds in earlier releases.
    next: >-
      Upgrade to Kafka 4.0 or later to avoid KAFKA-18106. With that bug, a crashed broker stays in the ISR if it
      restarts before the controller has fenced it. The broker can then be elected leader even if a power failure
      destroyed some of its records.
    see: [session_expirations, Fence, restart_before_fence, kafka-18106-broken, session-fence-by-the-controller]
  - name: replication.factor
    words: [replication.factor, default.replication.factor, RF]
    by: topics
    is: setting
    means: >-
      The replication factor is the number of brokers that store a partition. In mc's model, the constant `replicas`
      sets the replication factor, which can be 1 to 5.
    releases: all
    next: Use three replicas in three racks.
    see: [replicas, min_insync_replicas]
  - name: auto.leader.rebalance.enable
    words: [auto.leader.rebalance.enable, preferred leader election, preferred replica election, kafka-leader-election]
    by: the controller
    is: depends
    means: >-
      If this setting is true, the controller automatically moves leadership back to the preferred replica. A single
      leader change loses no committed records, but two changes in quick succession can. For example, leadership moves
      from broker A to broker B and back to A before A notices. While B leads, the followers delete a record that they
      had fetched from A. Broker A still believes that the followers have that record, so A acknowledges it to the
      producer.
    releases: all
    next: Wait until all replicas have learned of a leader change before you move leadership again.
    see: [planned_elections, Elect, reelected-leader-stale-offsets, reelection_resets_follower_state]
  - name: auto.offset.reset
    words: [auto.offset.reset, consumer was reset, consumer starts from the beginning]
    by: consumers
    is: setting
    means: >-
      This setting selects where a consumer resumes when its offset is out of range. With `earliest`, the consumer
      restarts from the oldest record. With `latest`, the consumer skips to the end of the log. This setting only
      decides how the consumer recovers from an OFFSET_OUT_OF_RANGE error, so changing it does not prevent the error.
    releases: all
    next: Find out why the consumer's offset was out of range.
    see: [auto_offset_reset, consumer, reader-not-reset, KAFKA-725, KAFKA-6604]
  - name: client.rack
    words: [client.rack, replica.selector.class, fetch from follower, preferred read replica, KIP-392]
    by: consumers and brokers
    is: setting
    means: >-
      This setting lets consumers read from a follower in their own rack. In Kafka 2.8.0 to 3.4.0, a follower could give
      consumers records that were later truncated (KAFKA-14704). Up to 3.3.1, the leader could keep redirecting
      consumers to a follower that had stopped replicating (KAFKA-14372).
    releases: since 2.4 (KIP-392)
    next: If consumers read records that later disappear, see KAFKA-14704. If consumers stall, see KAFKA-14372.
    see: [fetch_from_follower, kafka-14704-broken, KAFKA-14704, KAFKA-14372, preferred-in-sync]
  - name: message.format.version
    words: [message.format.version, log.message.format.version, old message format]
    by: brokers and topics
    is: harm
    means: >-
      In message formats older than 0.11, records carry no leader epoch. Followers therefore cannot add epochs to their
      leader epoch cache as they replicate. After a leader change, the incomplete cache can yield a truncation offset
      that is too low, so a follower deletes committed records.
    releases: >-
      The incomplete leader epoch cache can cause data loss in 2.0.1 and 2.1.0. Since 3.0, brokers write only the
      current message format.
    next: Upgrade the message format to 0.11 or later.
    see: [kafka-7897-broken, KAFKA-7897, cache_without_batch_epochs]
  - name: enable.idempotence
    words: [enable.idempotence, idempotent producer, duplicate records, duplicates]
    by: producers
    is: setting
    means: >-
      An idempotent producer adds sequence numbers to records, so the leader can detect retries. Without idempotence, a
      retry after a lost response duplicates the record. mc models one idempotent producer. In the model, the leader detects retries by reading the sequence numbers in its log.
    releases: Idempotence is available since 0.11 and is enabled by default since 3.0.
    next: >-
      Do not rely on mc to find bugs in producer epochs, producer state snapshots or retries within transactions,
      because it models none of them.
    see: [idempotence, retries, no-duplicate-committed, sequence-in-order, producer-retry-broken]
  - name: replica.high.watermark.checkpoint.interval.ms
    words: [replica.high.watermark.checkpoint.interval.ms, replication-offset-checkpoint, high watermark checkpoint]
    by: brokers
    is: setting
    means: >-
      The broker writes its high watermarks to replication-offset-checkpoint at this interval. After a crash, the broker
      restarts with the checkpointed high watermark. The checkpointed value may be lower than the real high watermark,
      which is normally harmless. Up to Kafka 0.10.2, however, a restarted follower truncates its log to the
      checkpointed value, and so can delete committed records. If the checkpoint file has no entry for a partition, that
      partition's high watermark starts at 0.
    releases: All releases have this setting, with a default of 5 seconds.
    next: >-
      Compare the broker's replication-offset-checkpoint file before and after a restart. If a partition's entry has
      disappeared, the broker has lost that partition's saved high watermark.
    see: [checkpoints, Checkpoint, kafka-1211-broken, KAFKA-851, KAFKA-6604]
