name: kafka-10706-epoch-request-fixed
title: "KAFKA-10706: the OffsetsForLeaderEpoch loop ends when the epoch cache is truncated"
about: >-
  With the backported fix, each OffsetsForLeaderEpoch response lowers the follower's latest epoch until it
  reaches an epoch that the leader also has. What operators see: the partition leaves the truncating state.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, always_truncate_epoch_cache: on}
check: [divergence-shrinks]
expect:
  divergence-shrinks: holds
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
