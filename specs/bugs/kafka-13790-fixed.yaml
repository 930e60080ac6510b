name: kafka-13790-fixed
title: "KAFKA-13790: the epoch start offset changes only with a new leader epoch"
about: >-
  With the fix, the leader resets its followers' progress and its epoch start offset only when the leader epoch
  changes. A metadata update within the same leader epoch therefore no longer keeps followers out of the ISR. What
  operators see: no sign of this in logs or metrics.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      same_epoch_keeps_state: on, reapply_same_partition_epoch: off}
check: [epoch-start-fixed, committed-on-leader]
expect:
  epoch-start-fixed: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
