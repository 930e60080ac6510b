name: kafka-7128-with-alter-partition-fixed
title: "KAFKA-7128: ISR expansion by AlterPartition is safe if the follower must first reach the start of the leader's epoch"
about: >-
  The controller does not know the followers' offsets, so only the leader can check them. With the fix, the
  leader requests an ISR expansion only after the follower reaches the leader epoch start offset. What operators see:
  after a leader change, "ISR updated" adds only brokers that have caught up.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, isr_join_needs_epoch_start: on, reapply_same_partition_epoch: off,
      drop_stale_fetches: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R05, KAFKA-7128, KIP-497]
