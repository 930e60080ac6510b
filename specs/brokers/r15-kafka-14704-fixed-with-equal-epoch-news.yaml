name: r15-kafka-14704-fixed-with-equal-epoch-news
title: Equal-epoch news. R15. A diverging answer only cuts
about: The twin of r15-kafka-14704-fixed, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      diverge_skips_hw: on}
check: [no-uncommitted-exposure]
expect:
  no-uncommitted-exposure: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-13790]
