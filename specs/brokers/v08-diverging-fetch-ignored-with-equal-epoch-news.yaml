name: v08-diverging-fetch-ignored-with-equal-epoch-news
title: Equal-epoch news. V8. A diverging fetch is no progress
about: The twin of v08-diverging-fetch-ignored, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 2, lag_timeouts: 15,
      max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, elections: 3,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, drop_stale_fetches: on}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: {violated: 10}
  committed-stable: {violated: 11}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-13790]
