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
      stopping even one replica blocks acks=all writes.
    releases: All releases have this setting. With ELR enabled, Kafka rejects a per-broker value, because the brokers and the controller must agree on the minimum.
    next: >-
      Use replication factor 3 with min.insync.replicas=2. If the ISR is too small, lowering min.insync.replicas unblocks producers immediately. However, the leader does not recompute the high watermark when the setting changes. On an idle partition, the high watermark does not advance until the next write.
    see: [min_insync_replicas, broker_min_insync_replicas, ChangeMinIsr, R24, R32, R34]
  - name: unclean.leader.election.enable
    words: [unclean.leader.election.enable, unclean leader election, unclean election]
    by: brokers and topics
    is: setting
    means: >-
      If this setting is true, the controller may elect an out-of-sync replica as a last resort. Such an election can lose acknowledged records, even without a power failure. New records then reuse the offsets of the lost records. Neither min.insync.replicas nor eligible leader replicas (ELR) can prevent this loss. If this setting is false, the partition stays offline until an ISR or ELR member returns.
    releases: The default is true up to 0.10.2 and false since 0.11 (KIP-106).
    next: Keep this setting false. If you must force an election, first find the replica with the most records.
    see: [unclean_elections, recovery, R33, R40, unclean-election-takes-the-consumer-back]
  - name: replica.lag.time.max.ms
    words: [replica.lag.time.max.ms, lag window]
    by: brokers
    is: setting
    means: >-
      The leader removes a follower from the ISR when the follower has not caught up for this long. mc's model of Kafka does not measure time, so any follower can time out at any step. The model constant lag_timeouts sets the maximum number of follower timeouts. A script, which is a fixed sequence of steps that you write, can simulate time. In a script, set this timeout with the `lag` key of the `clock` section.
    releases: The default is 30 seconds since 2.5, and 10 seconds in earlier releases.
    next: >-
      A low value makes followers leave and rejoin the ISR repeatedly. A high value makes acks=all requests wait longer
      for a failed follower.
    see: [lag_timeouts, LagTimeout, caught_up_by_previous_fetch, R11, R27]
  - name: flush.messages
    words: [log.flush.interval.messages, flush.messages, log.flush.interval.messages=1, flush.messages=1, log.flush.interval.ms, flush.ms, fsync every write, does flushing every write help]
    by: brokers and topics
    is: setting
    means: >-
      The broker flushes a log to disk after this many records. With a value of 1, power failures lose no acknowledged
      records, but every write costs an fsync. Flushing does not protect against a replaced disk or an unclean leader election. Even with flushing, a rare bug can lose records when leadership moves away from a broker and quickly back.
    releases: >-
      Flushing protects acknowledged records since 2.7. Earlier releases can lose even flushed records because of a log recovery bug (KAFKA-10432). Releases up to 0.10.2 have a truncation bug with the same effect (KAFKA-1211).
    next: >-
      To reduce the risk of data loss without flushing every write, spread replicas across racks and enable eligible leader replicas.
    see: [fsync_each_write, R34, R13, flushes]
  - name: eligible.leader.replicas.version
    words: [eligible.leader.replicas.version, eligible leader replicas, am I protected by ELR, "feature level eligible.leader.replicas.version 1"]
    by: the cluster (feature level)
    is: setting
    means: >-
      Version 1 of this cluster feature enables eligible leader replicas (ELR). The high watermark stops advancing when the ISR shrinks below min.insync.replicas. A replica that leaves the ISR while the high watermark cannot advance therefore has every committed record. The controller lists such replicas in the ELR. If the ISR becomes empty, the controller can safely elect an ELR member. With ELR and min.insync.replicas=N, committed records survive power failures on up to N-1 brokers.
    releases: >-
      ELR is enabled by default in clusters created with 4.1 or later. In 4.0 and in upgraded clusters, an operator must enable ELR.
    next: >-
      Run kafka-features.sh describe to check the feature level. Upgrading to Kafka 4.1 or later does not enable ELR automatically.
    see: [elr, kip-966, "4.0", "4.1", R24, KAFKA-19522, v17-two-lossy-crashes]
  - name: acks=all
    words: [acks=all, acks=-1, "acks = all", "acks = -1", request.required.acks=-1, acks all]
    by: producers
    is: setting
    means: >-
      With acks=all (or -1), the leader acknowledges a record only after the record is committed, which requires every ISR member to have it.
      If the ISR has shrunk, an acknowledged record may have only min.insync.replicas copies.
    releases: All releases support acks=all, which is the producer default since 3.0.
    next: Combine acks=all with replication factor 3 and min.insync.replicas=2.
    see: [acks, acked-all-never-lost, acks-one-lost-acks-all-kept, acks-all-not-acknowledged]
  - name: acks=1
    words: [acks=1, "acks = 1", acks=0, acks one]
    by: producers
    is: setting
    means: >-
      With acks=1, the leader acknowledges a record as soon as it appends the record. With acks=0, the producer gets no
      acknowledgment. With either setting, a leader change loses the records that no follower has fetched, even if the change is planned. The lost records were never committed, so no consumer has read them.
    releases: all
    next: Use acks=all for records that must not be lost.
    see: [acked-one-lost, acks-one-lost-acks-all-kept, acks-one-and-zero-are-answered-at-once, rolling-restart]
  - name: broker.session.timeout.ms
    words: [broker.session.timeout.ms, zookeeper.session.timeout.ms, session timeout, session expired, broker is fenced, session expiry, broker.heartbeat.interval.ms]
    by: brokers
    is: setting
    means: >-
      The controller fences a broker that sends no heartbeat for this long. The broker leaves the ISR, and its
      partitions get new leaders. In the model, the constant session_expirations limits the number of session expiries. The model constant restart_before_fence lets a crashed broker restart before the controller has fenced it.
    releases: With KRaft, the default is 9 seconds. With ZooKeeper, the default is 18 seconds since 2.5, and 6 seconds in earlier releases.
    next: >-
      Upgrade to Kafka 4.0 or later to avoid KAFKA-18106. With that bug, a broker stays in the ISR if it restarts before the controller fences it. The broker can then be elected even if a power failure destroyed some of its records.
    see: [fences, Fence, restart_before_fence, R25, session-fence-by-the-controller]
  - name: replication.factor
    words: [replication.factor, default.replication.factor, RF]
    by: topics
    is: setting
    means: >-
      The replication factor is the number of brokers that store a partition. The model supports 1 to 5 replicas. The model constant `replicas` sets the replication factor.
    releases: all
    next: Use three replicas in three racks.
    see: [replicas, min_insync_replicas]
  - name: auto.leader.rebalance.enable
    words: [auto.leader.rebalance.enable, preferred leader election, preferred replica election, kafka-leader-election]
    by: the controller
    is: depends
    means: >-
      The controller moves leadership back to the preferred replica automatically. A single leader change loses no committed records, but two changes in quick succession can lose some. Leadership can move away from a broker and back before that broker notices. The broker then still trusts the follower offsets that it recorded before the first change. As a result, the broker can acknowledge a record that the followers have already truncated.
    releases: all
    next: Wait until all replicas have learned of a leader change before you move leadership again.
    see: [elections, Elect, reelected-leader-keeps-remotes, reelection_resets_remotes]
  - name: auto.offset.reset
    words: [auto.offset.reset, consumer was reset, consumer starts from the beginning]
    by: consumers
    is: setting
    means: >-
      This setting selects where a consumer resumes when its offset is out of range. With `earliest`, the consumer restarts from the oldest record. With `latest`, the consumer skips to the end of the log. The setting takes effect after an OFFSET_OUT_OF_RANGE error; it does not cause the error.
    releases: all
    next: Find out why the consumer's offset was out of range.
    see: [auto_offset_reset, reader, reader-not-reset, KAFKA-725, KAFKA-6604]
  - name: client.rack
    words: [client.rack, replica.selector.class, fetch from follower, preferred read replica, KIP-392]
    by: consumers and brokers
    is: setting
    means: >-
      This setting lets consumers read from a follower in their own rack. In Kafka 2.8.0 to 3.4.0, a follower could return
      records that were later truncated. Up to 3.3.1, the leader could keep redirecting consumers to a follower that had
      stopped fetching.
    releases: since 2.4 (KIP-392)
    next: If consumers read records that later disappear, see KAFKA-14704. If consumers stall, see KAFKA-14372.
    see: [fetch_from_follower, R15, KAFKA-14704, KAFKA-14372, preferred-in-sync]
  - name: message.format.version
    words: [message.format.version, log.message.format.version, old message format]
    by: brokers and topics
    is: harm
    means: >-
      In message formats older than 0.11, records carry no leader epoch. Followers therefore cannot add epochs to their leader epoch cache as they replicate. After a leader change, the missing epochs can make a follower truncate committed records.
    releases: Followers can truncate committed records in this way in 2.0.1 and 2.1.0. Since 3.0, brokers write only the current message format.
    next: Upgrade the message format to 0.11 or later.
    see: [R08, KAFKA-7897, cache_without_batch_epochs]
  - name: enable.idempotence
    words: [enable.idempotence, idempotent producer, duplicate records, duplicates]
    by: producers
    is: setting
    means: >-
      An idempotent producer adds sequence numbers to records, so the leader can detect retries. Without idempotence, a
      retry after a lost response duplicates the record. mc models one idempotent producer. In the model, the leader detects retries by reading the sequence numbers in its log.
    releases: Idempotence is available since 0.11 and is enabled by default since 3.0.
    next: mc does not model producer epochs, producer state snapshots or retries within transactions, so it cannot find problems with them.
    see: [idempotence, retries, no-duplicate-committed, sequence-in-order, retry-broken]
  - name: replica.high.watermark.checkpoint.interval.ms
    words: [replica.high.watermark.checkpoint.interval.ms, replication-offset-checkpoint, high watermark checkpoint]
    by: brokers
    is: setting
    means: >-
      The broker writes its high watermarks to replication-offset-checkpoint at this interval. After a crash, the broker
      restarts with the checkpointed high watermark. The checkpointed value may be stale, which normally causes no data loss. Up to Kafka 0.10.2, however, a restarted follower truncates its log to that stale value. If the checkpoint file has no entry for a partition, that partition's high watermark starts at 0.
    releases: All releases have this setting, with a default of 5 seconds.
    next: To see whether a broker lost a high watermark, compare the contents of its replication-offset-checkpoint file before and after a restart.
    see: [checkpoints, Checkpoint, R01, KAFKA-851, KAFKA-6604]
