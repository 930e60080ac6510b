name: r22-kafka-14154-fixed-with-equal-epoch-news
title: Equal-epoch news. R22. A controller that is behind says so, and the leader asks the next one
about: The twin of r22-kafka-14154-fixed, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      single_controller: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [KAFKA-13790]
