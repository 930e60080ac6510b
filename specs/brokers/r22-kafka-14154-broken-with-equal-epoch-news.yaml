name: r22-kafka-14154-broken-with-equal-epoch-news
title: Equal-epoch news. R22. A deposed controller calls the leader fenced, and the leader waits for ever
about: The twin of r22-kafka-14154-broken, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      single_controller: off}
check: [pending-change-under-way, committed-on-leader]
expect:
  pending-change-under-way: {violated: 4}
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [KAFKA-13790]
