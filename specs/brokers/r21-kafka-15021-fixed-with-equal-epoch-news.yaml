name: r21-kafka-15021-fixed-with-equal-epoch-news
title: Equal-epoch news. R21. Who may not join is not waited for, and a shrink keeps the leader epoch
about: The twin of r21-kafka-15021-fixed, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, hw_ignores_ineligible: on,
      shrink_bumps_leader_epoch: off}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
refs: [KAFKA-13790]
