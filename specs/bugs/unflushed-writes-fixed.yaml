name: unflushed-writes-fixed
title: "KIP-966: with an fsync on every write, committed records survive a power failure"
about: >-
  With log.flush.interval.messages=1, acknowledged records survive a power failure, at the cost of one flush per
  append. You can also prevent the loss by setting min.insync.replicas=2 and enabling eligible leader replicas
  (KIP-966). Flushing does not help if a bug makes a follower truncate committed records. Two such bugs are KAFKA-1211
  (before Kafka 0.11) and KAFKA-10432 (Kafka 2.1.1 to 2.6.0). What operators see: the flush rate equals the append rate.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, fsync_each_write: on}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R34, KIP-966]
