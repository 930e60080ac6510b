name: r19-kafka-14139-fixed-with-equal-epoch-news
title: Equal-epoch news. R19. A proposal names the incarnation that has fetched
about: The twin of r19-kafka-14139-fixed, as brokers do it.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 3, unfences: 3,
      lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [KAFKA-13790]
