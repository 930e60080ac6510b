name: r05-kafka-7128-proposed-fixed-with-equal-epoch-news
title: Equal-epoch news. R05. The start of the epoch guards proposed newcomers as well
about: The twin of r05-kafka-7128-proposed-fixed, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, expand_needs_leso: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 13}
limits: {states: 50000000}
refs: [KAFKA-13790]
