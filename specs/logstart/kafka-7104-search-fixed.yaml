name: kafka-7104-search-fixed
title: A log start that is as old as the records of its answer can be taken over
about: The twin of kafka-7104-search-broken with what 1.0.2, 1.1.1 and 2.0 have.
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, reply_hw: after, hw_waits_for_caught_up: off, deletes: 1, reply_start: with-records}
check: [fetcher-alive]
expect:
  fetcher-alive: holds
limits: {states: 50000000}
refs: [KAFKA-7104]
