name: r32-kafka-16540-fixed-with-equal-epoch-news
title: Equal-epoch news. R32. Everybody goes by the same min ISR
about: The twin of r32-kafka-16540-fixed, as brokers do it.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, acks: "1", fences: 3, unfences: 2, lag_timeouts: 0,
      max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 17}
limits: {states: 50000000}
refs: [KAFKA-13790]
