name: kafka-10706-epoch-request-fixed
title: "KAFKA-10706: the OffsetsForLeaderEpoch loop ends when the epoch cache is truncated"
about: >-
  With the backported fix, each OffsetsForLeaderEpoch response lowers the follower's latest epoch until it
  reaches an epoch that the leader also has. What operators see: the partition leaves the truncating state.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off, cache_trunc_on_noop: on}
check: [divergence-shrinks]
expect:
  divergence-shrinks: holds
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
