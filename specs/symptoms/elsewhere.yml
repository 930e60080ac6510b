# Kafka features that the model covers only partly or not at all.
kind: subject
entries:
  - name: transactions
    words: [transactions, transaction, last stable offset, LSO, read_committed, isolation.level, transaction marker, hanging transaction, transactional.id]
    by: producers and consumers
    is: depends
    means: >-
      The model includes one transactional producer and the markers that end its transactions. The model also tracks the last stable offset, which limits what read_committed consumers can read. An
      unclean leader election can leave a transaction open forever. The model does not distinguish commit markers from
      abort markers.
    releases: since 0.11
    left_out: >-
      producer epochs, producer state snapshots, retries within a transaction, transaction coordinators and the
      transaction log
    next: For transaction problems that do not involve replication, inspect the producer state on the brokers.
    see: [markers, open-has-owner, lso-advances, KAFKA-20716, R35]
  - name: exactly once
    words: [exactly once, exactly-once semantics, EOS, producer epoch, KIP-890, transaction coordinator, INVALID_PRODUCER_EPOCH, PRODUCER_FENCED, ProducerFencedException]
    by: producers
    is: left out
    means: >-
      Of Kafka's exactly-once features, the model covers one idempotent producer and its transaction markers. The model does not cover producer fencing or
      retries within a transaction.
    releases: since 0.11
    left_out: producer epochs, transaction coordinators and the transaction log
    next: To diagnose an exactly-once problem, inspect the producer state on the brokers.
    see: [idempotence, markers, R35]
  - name: retention
    words: [retention, retention.ms, log.retention.ms, retention.bytes, log.retention.bytes, segment deleted by retention]
    by: brokers
    is: setting
    means: >-
      Each broker deletes its oldest log segments independently. mc does not report these deletions as data loss. Up to Kafka 0.11.0.0, retention could delete uncommitted records (KAFKA-5634).
    releases: all
    next: Keep records long enough for your slowest consumer. A consumer that requests a deleted record gets an out-of-range error.
    see: [retentions, Retain, KAFKA-5634, retention_stops_at_hw, log-start-within-hw]
  - name: log start offset
    words: [log start offset, logStartOffset, start of the log moved, log-start-offset-checkpoint]
    by: brokers
    is: setting
    means: >-
      The log start offset is the first offset that a log still contains. Retention and DeleteRecords advance it. Since
      Kafka 0.11, followers copy the leader's log start offset.
    releases: since 0.11
    next: If a fetch fails as out of range, check whether the requested offset is below the log start offset.
    see: [log_start_replicated, log-start-within-hw, log-start-monotone, hw-not-below-log-start, KAFKA-7104]
  - name: DeleteRecords
    words: [DeleteRecords, kafka-delete-records, KIP-107]
    by: clients
    is: setting
    means: >-
      A DeleteRecords request deletes the oldest records in a log. The request can delete only records below the high watermark. mc does not report these deletions as data loss.
    releases: since 0.11 (KIP-107)
    next: Expect a short delay before followers delete the records, because they learn the new log start offset by fetching.
    see: [deletes, DeleteRecords, KIP-107, KAFKA-7104]
  - name: tiered storage
    words: [remote.storage.enable, remote.log.storage.system.enable, KIP-405, tiered storage, remote storage, local.retention.ms]
    by: brokers
    is: setting
    means: >-
      Leaders upload closed segments to remote storage, after which brokers can delete their local copies. The model
      reproduces three tiered storage bugs from Kafka 3.6 and 3.7. In one of them, KAFKA-15241, a new leader skips the offsets that the previous leader already uploaded. After an unclean election, however, the new leader can have different records at those offsets. The new leader's records at those offsets never reach remote storage, so they are lost when the local segments are deleted.
    releases: since 3.6
    left_out: consumer reads from remote storage, and initial states in which remote storage already holds records
    next: For details on a tiered storage bug, pass its ticket (KAFKA-15241, KAFKA-16452 or KAFKA-16146) to `mc explain`.
    see: [remote_storage, copies, KIP-405, KAFKA-15241, KAFKA-16452, KAFKA-16146]
  - name: compaction
    words: [compaction, log compaction, cleanup.policy, cleanup.policy=compact, log cleaner, tombstone, delete.retention.ms]
    by: brokers
    is: left out
    means: The model does not include log compaction, which removes older records that share a key with a newer record.
    releases: all
    left_out: log compaction
    next: If a record is missing from a compacted topic, check whether compaction removed it.
    see: []
  - name: consumer groups
    words: [consumer group, consumer groups, rebalance, group rebalancing, offset commit, __consumer_offsets, group coordinator, max.poll.interval.ms, session.timeout.ms of a consumer, KIP-848, CommitFailedException, consumer lag]
    by: consumers
    is: left out
    means: >-
      In the model, a consumer reads one partition and tracks its own offset. Kafka stores a group's committed offsets
      as ordinary records, so Kafka's replication guarantees also cover those offsets.
    releases: all
    left_out: groups, rebalances, committed offsets
    next: If consumer lag is negative, run mc why latest offset.
    see: [reader]
  - name: quotas
    words: [quota, quotas, throttled, throttle time, client quota, ACL, authorization, SASL, TLS, SSL handshake, authentication]
    by: brokers
    is: left out
    means: >-
      The model does not throttle or authorize requests. A throttled follower behaves like any other lagging follower.
    releases: all
    left_out: quotas, authorization, encryption
    next: For the effects of a throttled follower, run mc why ISR flapping.
    see: [KAFKA-4313]
  - name: other programs
    words: [MirrorMaker, cluster linking, Kafka Connect, connector, Kafka Streams, schema registry, ksqlDB, state store, changelog topic, KIP-932, share group]
    by: applications that use Kafka
    is: left out
    means: mc does not model MirrorMaker or other applications that run on top of Kafka. The model covers one partition in one cluster, with its brokers, producers and consumers.
    releases: all
    left_out: applications outside the cluster
    next: Applications such as MirrorMaker, Kafka Connect and Kafka Streams store their data in ordinary partitions, so Kafka's replication guarantees also cover that data.
    see: []
  - name: KRaft
    words: [KRaft quorum, raft metadata log, metadata quorum, __cluster_metadata, voters, KIP-595, controller quorum]
    by: controllers
    is: left out
    means: >-
      The model treats the controller quorum as one controller that never loses metadata. Brokers in the model can still receive stale responses from a former controller.
    releases: since 2.8
    left_out: replication of the metadata log, and controller elections
    next: For the effects of a controller change on a partition, run mc why controller failover.
    see: [single_controller, KIP-595]
  - name: latency
    words: [high latency, slow producer, throughput, performance, CPU usage, memory usage, GC pause, disk full, network partition]
    by: machines
    is: left out
    means: >-
      The model lets any step be delayed, but it does not measure time. To represent a process pause, the model lets a broker do nothing for a while. To represent a network partition, the model lets followers stop fetching and broker sessions expire.
    releases: all
    left_out: the duration of operations
    next: For the effects of a pause or a network partition, run mc why session timeout.
    see: [LagTimeout, fences, Fence]
