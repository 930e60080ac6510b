name: kafka-13091-fixed
title: "KAFKA-13091: the high watermark advances as soon as an ISR shrink is confirmed"
about: >-
  With the fix, the leader also recomputes the high watermark when the ISR changes. What operators see: waiting
  Produce requests complete when the ISR changes.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 2,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      hw_after_alter_commit: on, equal_epoch_news: off}
check: [hw-raised-when-possible, committed-on-leader]
expect:
  hw-raised-when-possible: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
