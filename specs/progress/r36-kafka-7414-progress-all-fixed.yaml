name: r36-kafka-7414-progress-all-fixed
title: R36. A follower whose log is longer cuts it and goes on
about: >-
  The claims hold, as they do for one that stops itself once; follower-catches-up of one record
  alone, as there: with a second it is violated. In a cluster: a truncation, and no restart.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 2, lag_timeouts: 1,
      max_leader_epoch: 4, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, out_of_range: truncate}
fairness: all
check: [offline-heals, follower-catches-up, broker-recovers]
expect:
  offline-heals: holds
  follower-catches-up: holds
  broker-recovers: holds-within-bounds
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
