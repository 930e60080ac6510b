name: kafka-7104-search-broken
title: A log start that is younger than the records of its answer ends a fetcher
about: The search that finds kafka-7104-broken.
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, reply_hw: after, hw_waits_for_caught_up: off, deletes: 1}
check: [fetcher-alive]
expect:
  fetcher-alive: {violated: 7}
limits: {states: 50000000}
refs: [KAFKA-7104]
