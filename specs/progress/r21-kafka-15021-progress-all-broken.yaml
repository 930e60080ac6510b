name: r21-kafka-15021-progress-all-broken
title: R21. The wait for a broker that may not join ends, one lag window late
about: >-
  Both claims hold with and without the remedy: what is wrong is how long it takes, and these claims know no
  clock. The broker stops or comes back, and the high watermark goes on. hw-waits-only-for-eligible sees the
  wait (r21-kafka-15021-broken). In a cluster: acks=all latency of up to replica.lag.time.max.ms with each
  restart.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1, lag_timeouts:
      1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, equal_epoch_news: off, track_acks:
      with-hw, hw_ignores_ineligible: off, shrink_bumps_leader_epoch: on}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
