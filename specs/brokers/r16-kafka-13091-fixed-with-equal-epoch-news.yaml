name: r16-kafka-13091-fixed-with-equal-epoch-news
title: Equal-epoch news. R16. A confirmed ISR is a reason to recompute the high watermark
about: The twin of r16-kafka-13091-fixed, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 2,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      hw_after_alter_commit: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [KAFKA-13790]
