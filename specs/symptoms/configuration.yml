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
    releases: all; with ELR enabled, Kafka rejects per-broker values because the brokers and the controller must use the same value
    next: >-
      Use replication factor 3 with min.insync.replicas=2. If the ISR is too small, lowering min.insync.replicas unblocks producers immediately. The change itself does not advance the high watermark, so an idle partition stays stalled until the next write.
    see: [min_insync_replicas, broker_min_insync_replicas, ChangeMinIsr, R24, R32, R34]
  - name: unclean.leader.election.enable
    words: [unclean.leader.election.enable, unclean leader election, unclean election]
    by: brokers and topics
    is: setting
    means: >-
      If this setting is true, the controller may elect an out-of-sync replica as a last resort. Such an election can lose acknowledged records, even without a power failure. New records then reuse the offsets of the lost records. Neither min.insync.replicas nor eligible leader replicas (ELR) can prevent this loss. If this setting is false, the partition stays offline until an ISR or ELR member returns.
    releases: true by default up to 0.10.2, false since 0.11 (KIP-106)
    next: Keep this setting false. If you must force an election, first find the replica with the most records.
    see: [unclean_elections, recovery, R33, R40, unclean-election-takes-the-consumer-back]
  - name: replica.lag.time.max.ms
    words: [replica.lag.time.max.ms, lag window]
    by: brokers
    is: setting
    means: >-
      The leader removes a follower from the ISR when the follower has not caught up for this long. The model does not measure time, so any follower can time out at any step. The model constant lag_timeouts sets the maximum number of follower timeouts. Handwritten scenarios (scripts) can simulate time. To set this timeout in such a scenario, use the key "lag" in its "clock" section.
    releases: the default is 30 seconds since 2.5 and 10 seconds before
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
      records, but every write costs an fsync. Flushing does not protect against a replaced disk or an unclean leader election. Flushing also does not prevent a rare bug that loses records when a broker loses leadership and quickly regains it.
    releases: >-
      flushing protects acknowledged records since 2.7; earlier releases can lose even flushed records because of a log recovery bug (KAFKA-10432) or a truncation bug (KAFKA-1211, up to 0.10.2)
    next: >-
      To reduce the risk of data loss without flushing every write, spread replicas across racks and enable eligible leader replicas.
    see: [fsync_each_write, R34, R13, flushes]
  - name: eligible.leader.replicas.version
    words: [eligible.leader.replicas.version, eligible leader replicas, am I protected by ELR, "feature level eligible.leader.replicas.version 1"]
    by: the cluster (feature level)
    is: setting
    means: >-
      Version 1 of this cluster feature enables eligible leader replicas (ELR). The high watermark stops advancing when the ISR shrinks below min.insync.replicas. Replicas that leave the ISR from that point on still have every committed record, so the controller lists them in the ELR. If the ISR becomes empty, the controller can safely elect an ELR member. With ELR and min.insync.replicas=N, committed records survive power failures on up to N-1 brokers.
    releases: >-
      enabled by default in clusters created with 4.1 or later; disabled in 4.0 and in upgraded clusters until an
      operator enables it
    next: >-
      Run kafka-features.sh describe to check the feature level. Upgrading to Kafka 4.1 or later does not enable ELR automatically.
    see: [elr, kip-966, "4.0", "4.1", R24, KAFKA-19522, v17-two-lossy-crashes]
  - name: acks=all
    words: [acks=all, acks=-1, "acks = all", "acks = -1", request.required.acks=-1, acks all]
    by: producers
    is: setting
    means: >-
      With acks=all (or -1), the leader acknowledges a record once every ISR member has it and the record is committed.
      If the ISR has shrunk, an acknowledged record may have only min.insync.replicas copies.
    releases: all; the producer default since 3.0
    next: Combine acks=all with replication factor 3 and min.insync.replicas=2.
    see: [acks, acked-all-never-lost, acks-one-lost-acks-all-kept, acks-all-not-acknowledged]
  - name: acks=1
    words: [acks=1, "acks = 1", acks=0, acks one]
    by: producers
    is: setting
    means: >-
      With acks=1, the leader acknowledges a record as soon as it appends the record. With acks=0, the producer gets no
      acknowledgment. Any leader change, including a planned one, loses records that no follower has fetched. The lost records were never committed, so no consumer has read them.
    releases: all
    next: Use acks=all for records that must not be lost.
    see: [acked-one-lost, acks-one-lost-acks-all-kept, acks-one-and-zero-are-answered-at-once, rolling-restart]
  - name: broker.session.timeout.ms
    words: [broker.session.timeout.ms, zookeeper.session.timeout.ms, session timeout, session expired, broker is fenced, session expiry, broker.heartbeat.interval.ms]
    by: brokers
    is: setting
    means: >-
      The controller fences a broker that sends no heartbeat for this long. The broker leaves the ISR, and its
      partitions get new leaders. In the model, the constant session_expirations limits the number of session expiries. The constant
      restart_before_fence lets a broker restart before it is fenced.
    releases: the default is 9 seconds with KRaft and 18 seconds with ZooKeeper (6 seconds before 2.5)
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
      The controller moves leadership back to the preferred replica automatically. One leader change loses no committed records, but two in quick succession can. If leadership moves away and back before the original leader notices, that broker keeps outdated follower offsets. It can then acknowledge a record that the followers have already truncated.
    releases: all
    next: Let each leader change reach all replicas before you move leadership again.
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
      This setting lets consumers read from a follower in their own rack. Up to Kafka 3.4, a follower could return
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
    releases: this truncation bug affects 2.0.1 and 2.1.0; since 3.0, brokers write only the current message format
    next: Upgrade the message format to 0.11 or later.
    see: [R08, KAFKA-7897, cache_without_batch_epochs]
  - name: enable.idempotence
    words: [enable.idempotence, idempotent producer, duplicate records, duplicates]
    by: producers
    is: setting
    means: >-
      An idempotent producer adds sequence numbers to records, so the leader can detect retries. Without idempotence, a
      retry after a lost response duplicates the record. The model has one idempotent producer. The model's leader detects retries by reading the sequence numbers in its log.
    releases: since 0.11, on by default since 3.0
    next: Do not rely on mc for problems with producer epochs, producer state snapshots or retries within transactions.
    see: [idempotence, retries, no-duplicate-committed, sequence-in-order, retry-broken]
  - name: replica.high.watermark.checkpoint.interval.ms
    words: [replica.high.watermark.checkpoint.interval.ms, replication-offset-checkpoint, high watermark checkpoint]
    by: brokers
    is: setting
    means: >-
      The broker writes its high watermarks to replication-offset-checkpoint at this interval. After a crash, the broker
      restarts with the checkpointed high watermark. That value may be stale, but normally causes no data loss. Up to Kafka 0.10.2, a restarted follower truncates its log to the checkpointed high watermark, which may be stale. If the checkpoint file has no entry for a partition, that partition's high watermark starts at 0.
    releases: all; the default is 5 seconds
    next: Compare replication-offset-checkpoint before and after a restart.
    see: [checkpoints, Checkpoint, R01, KAFKA-851, KAFKA-6604]
