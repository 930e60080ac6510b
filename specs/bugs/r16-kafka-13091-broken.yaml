name: r16-kafka-13091-broken
title: R16. A confirmed shrink does not move the high watermark
about: >-
  The laggard is out of the ISR and everybody else has the record, but the leader does not look again when the
  controller confirms: the high watermark stands, and producers wait until somebody fetches or writes. In a
  cluster (2.7 to 3.0): produce requests with acks=all that run into request.timeout.ms right after "ISR
  updated", on partitions with little traffic.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 2,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      hw_after_alter_commit: off, equal_epoch_news: off}
check: [hw-raised-when-possible, committed-on-leader]
expect:
  hw-raised-when-possible: {violated: 5}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
