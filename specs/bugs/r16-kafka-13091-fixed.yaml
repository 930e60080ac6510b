name: r16-kafka-13091-fixed
title: R16. A confirmed ISR is a reason to recompute the high watermark
about: >-
  The remedy: the high watermark is recomputed whenever something it depends on has changed, the ISR among
  them. In a cluster: waiting produce requests end with the ISR change.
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
