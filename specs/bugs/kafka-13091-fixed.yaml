name: kafka-13091-fixed
title: "KAFKA-13091: the high watermark advances as soon as an ISR shrink is confirmed"
about: >-
  With the fix, the leader also recomputes the high watermark when the ISR changes. What operators see: waiting
  Produce requests complete when the ISR changes.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 2,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      update_hw_after_isr_change: on, reapply_same_partition_epoch: off}
check: [hw-raised-when-possible, committed-on-leader]
expect:
  hw-raised-when-possible: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
