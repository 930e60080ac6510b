kind: error code
entries:
  - name: DUPLICATE_BROKER_REGISTRATION
    words: [DUPLICATE_BROKER_REGISTRATION, DuplicateBrokerRegistrationException, "Another broker is registered with that broker id"]
    by: the controller, to a starting broker
    is: remedy
    means: >-
      A broker restarted and tried to register while its old session was still active. The broker retries until that session expires, and no records are lost. When the old session expires, the controller removes the broker from the ISR. The wait therefore keeps a crashed broker, which may have lost unflushed records, from returning as an ISR member.
    releases: All KRaft releases return this error. Before 4.0, a broker could register again after its session had expired but before the controller had fenced it (KAFKA-18106).
    next: Wait until the old session expires (broker.session.timeout.ms). If the error persists, check whether two brokers have the same ID.
    see: [R25, KAFKA-18106, restart_before_fence, rereg_removes_isr]
  - name: NOT_ENOUGH_REPLICAS
    words: [NOT_ENOUGH_REPLICAS, NotEnoughReplicasException, "The size of the current ISR <brokers> is insufficient to satisfy the min.isr requirement of <n> for partition <partition>", producers are refused]
    by: a leader, to producers with acks=all
    is: remedy
    means: >-
      The ISR is smaller than min.insync.replicas, so the leader rejected the write without appending it. Retrying is
      safe. With replication factor 3 and min.insync.replicas=3, stopping even one replica causes this error.
    releases: all
    next: >-
      Find out which replicas are missing from the ISR. Lowering min.insync.replicas unblocks producers, but with a
      value of 1, one power failure can lose acknowledged records.
    see: [min_insync_replicas, append-needs-min-isr, min-isr-refuses-before-the-append, two-failures-make-it-unavailable]
  - name: NOT_ENOUGH_REPLICAS_AFTER_APPEND
    words: [NOT_ENOUGH_REPLICAS_AFTER_APPEND, NotEnoughReplicasAfterAppendException, "Messages are written to the log, but to fewer in-sync replicas than required"]
    by: a leader, to producers with acks=all
    is: depends
    means: >-
      The ISR shrank below min.insync.replicas after the leader appended the record but before it responded to the producer. The record is in the leader's log
      and may be committed. A retry duplicates the record unless the producer is idempotent.
    releases: >-
      This error occurs mainly up to 3.6. Since 3.7, the high watermark does not advance while the ISR is too small, so the request normally times out instead.
    next: Look for "Shrinking ISR" in the leader's log at the time of the error.
    see: [after-append-reachable, refused-after-the-append, never-refused-after-the-append, strict_min_isr_hw]
  - name: REQUEST_TIMED_OUT
    words: [REQUEST_TIMED_OUT, REQUEST_TIMED_OUT on acks=all, request.timeout.ms, delivery.timeout.ms, produce request times out, The request timed out]
    by: a leader, to producers
    is: depends
    means: >-
      For a Produce request, this error usually means that the leader appended the record but did not commit it before the timeout. The record stays in the log and may be
      committed later. A retry duplicates the record unless the producer is idempotent.
    releases: >-
      Requests can time out in all releases. The bug KAFKA-13091 causes extra timeouts in 2.7 to 3.0. The bug KAFKA-15021 causes timeouts during rolling restarts before 3.6.
    next: Check whether a follower in the ISR has stopped fetching, or whether the ISR is below min.insync.replicas.
    see: [produce_timeouts, request-times-out-and-the-record-stays, R16, R21]
  - name: OFFSET_OUT_OF_RANGE
    words: [OFFSET_OUT_OF_RANGE, OffsetOutOfRangeException, "Fetch position <position> is out of range for partition <partition>", "Fetch offset <offset> is out of range for partition <partition>"]
    by: a leader, to a follower or to a consumer
    is: depends
    means: >-
      A follower or consumer requested an offset outside the leader's log. If the offset is below the log start offset,
      the records were deleted, usually by retention. If the offset is above the log end offset, the leader lacks
      records that the follower or consumer has already read.
    releases: >-
      All releases return this error. In development builds before 0.10.0, consumers also got this error when a new leader's high watermark was stale (KAFKA-725). That bug lost no records.
    next: >-
      Compare the requested offset with the leader's log start and end offsets. If the requested offset is above the log end offset, look for an
      unclean leader election or a power failure.
    see: [out_of_range, R36, R28, R01, R40, R39, KAFKA-725, auto_offset_reset, retentions]
  - name: FENCED_LEADER_EPOCH
    words: [FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, "FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH in the fetcher", FencedLeaderEpochException, UnknownLeaderEpochException]
    by: a leader, to a follower's fetcher or a consumer
    is: remedy
    means: >-
      The sender or the receiver of the request has not learned the latest leader epoch. The broker rejects the request
      because the logs may have diverged during the leader change. This error is expected briefly after a leader change.
    releases: Brokers return this error since 2.1 (KIP-320). Before 2.5, brokers did not check the leader epoch in incremental fetch requests.
    next: >-
      If the error persists, check that the broker with the older epoch receives metadata updates from the controller.
    see: [fence_fetch, fence_lookup, r04-kafka-6880-fixed, KIP-320, KAFKA-6880]
  - name: leader-fenced-by-the-controller
    words: [FENCED_LEADER_EPOCH to a leader around a controller fail-over, AlterPartition fails with FENCED_LEADER_EPOCH]
    by: a controller, to a leader that changes its ISR
    is: harm
    means: >-
      A former controller rejected the leader's AlterPartition request. The leader wrongly concludes that another broker now leads the partition, and stops requesting ISR changes. No records are lost.
    releases: 2.7 to 3.2
    next: Move leadership to another broker, or restart the leader.
    see: [R22, KAFKA-14154, single_controller, pending-resolves]
  - name: NOT_LEADER_OR_FOLLOWER
    words: [NOT_LEADER_OR_FOLLOWER, NOT_LEADER_FOR_PARTITION, NotLeaderOrFollowerException, NotLeaderForPartitionException, NOT_LEADER_OR_FOLLOWER to producers]
    by: a broker, to clients
    is: remedy
    means: >-
      The broker is no longer the leader, so the client refreshes its metadata. This error is expected after every
      leader change. With the bug KAFKA-14296, a former leader keeps accepting writes during its controlled shutdown. Those writes are later truncated.
    releases: All releases return this error. With KRaft before 3.3.2, a former leader in controlled shutdown could accept writes instead of returning the error (KAFKA-14296).
    next: With acks=1, expect to lose records that no follower had fetched from the former leader.
    see: [r37-kafka-14296-fixed, Learn, acked-one-lost, wait_checked_on_demotion]
  - name: INELIGIBLE_REPLICA
    words: [INELIGIBLE_REPLICA, IneligibleReplicaException]
    by: the controller, to a leader
    is: remedy
    means: >-
      The controller rejected an ISR expansion. The controller does so if the joining broker is fenced, is shutting down or has restarted since its last fetch. The controller also rejects a broker that is no longer an assigned replica. No records are lost.
    releases: The controller returns this error since 3.3 (KIP-841). Since 3.5, the controller also checks the broker epoch to detect restarts (KIP-903).
    next: The error stops when the joining broker is running again and has caught up.
    see: [eligible_not_fenced, eligible_broker_epoch, R18, R19, who-may-join-the-isr]
  - name: INVALID_UPDATE_VERSION
    words: [INVALID_UPDATE_VERSION, InvalidUpdateVersionException]
    by: the controller, to a leader
    is: normal
    means: >-
      The leader's AlterPartition request had a stale partition epoch. The leader normally receives a metadata update
      and tries again. In development builds before 3.6.0, a leader could miss that update during a migration from
      ZooKeeper (KAFKA-15109).
    releases: since 2.7
    next: Check whether the error repeats each time the leader tries to shrink the ISR. If so, the leader has probably missed a metadata update.
    see: [stale-proposal-rejected, controller-checks-a-proposal, KAFKA-15109]
  - name: OFFSET_NOT_AVAILABLE
    words: [OFFSET_NOT_AVAILABLE, OffsetNotAvailableException]
    by: a new leader, to clients
    is: remedy
    means: >-
      A new leader's high watermark may still be stale. The leader returns this error so that clients never see the
      latest offset decrease.
    releases: since 2.2 (KIP-207)
    next: The error stops once the followers have fetched from the new leader.
    see: [offset_not_available, R38, KIP-207, latest-offset-monotone]
  - name: OUT_OF_ORDER_SEQUENCE_NUMBER
    words: [OUT_OF_ORDER_SEQUENCE_NUMBER, OutOfOrderSequenceException, DUPLICATE_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, UnknownProducerIdException, sequence number, PID, producer id]
    by: a leader, to an idempotent producer
    is: depends
    means: >-
      The sequence number in the request does not follow the last one that the leader has from this producer. With acks=all, this error can mean that the producer's earlier records were lost. Alternatively, the broker may have discarded its state for the producer, for example after retention deleted that producer's records. The model does not include producer state snapshots or producer fencing.
    releases: since 0.11
    next: >-
      To check for lost records, pass the logs of all brokers and controllers to `mc validate`. If no records were lost,
      check whether retention deleted the producer's earlier records.
    see: [idempotence, sequence-in-order, no-duplicate-committed, retries, R35]
  - name: CONCURRENT_TRANSACTIONS
    words: [CONCURRENT_TRANSACTIONS, ConcurrentTransactionsException]
    by: a transaction coordinator, to a producer
    is: normal
    means: >-
      The coordinator is still writing the markers for the producer's previous transaction. The producer retries, and no
      records are lost.
    releases: since 0.11
    next: If the error persists, check whether a partition in the transaction is offline.
    see: [markers, WriteMarker, open-has-owner]
  - name: UNKNOWN_TOPIC_OR_PARTITION
    words: [UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE, UnknownTopicOrPartitionException, LeaderNotAvailableException]
    by: a broker, to clients
    is: depends
    means: >-
      The broker has not learned of the partition, or the partition has no leader. This error is expected briefly after
      a metadata change. If it persists, the partition may be offline or the topic may not exist.
    releases: all
    next: Check the OfflinePartitionsCount metric.
    see: [Learn, offline-heals]
  - name: CORRUPT_MESSAGE
    words: [CORRUPT_MESSAGE, CorruptRecordException]
    by: a leader
    is: harm
    means: >-
      A record failed validation, either in a producer's request or on the leader's disk. Two known bugs let a broker restart after a power failure without detecting a corrupt record. If that broker becomes leader, the corrupt record is lost even if it was committed.
    releases: Corruption can go undetected after a restart in releases up to 2.7 (KAFKA-10101) and in 2.8 to 3.2.0 (KAFKA-13773).
    next: Check whether the broker had two unclean shutdowns in a row, or a failed startup after a power failure.
    see: [KAFKA-10101, KAFKA-13773, torn_writes, recovered-is-durable]
  - name: LogTruncationException
    words:
      - "LogTruncationException"
      - "Truncation detected for partition <partition>"
    templates: [consumer-truncation]
    by: a consumer
    is: harm
    means: >-
      The leader no longer has records that the consumer has already read. Committed records were probably lost, most
      often in an unclean election. New records may reuse the offsets of the lost records. The consumer throws this exception if auto.offset.reset is `none`. With any other value, the consumer moves back to the offset where the logs diverge.
    releases: since 2.3 (KIP-320)
    next: To check for lost records, pass the logs of all brokers and controllers to `mc validate`.
    see: [unclean-election-takes-the-consumer-back, KIP-320]
  - name: TimeoutException
    words:
      - "TimeoutException"
    by: a client or a broker
    is: depends
    means: >-
      An operation did not finish in time. The exception alone does not identify the cause. A write that timed out may
      or may not be in the log.
    releases: all
    next: Check that the brokers are reachable and that the partition has a leader.
    see: [produce_timeouts, REQUEST_TIMED_OUT]
