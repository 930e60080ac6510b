name: kafka-14372-search-fixed
title: No reader is sent to a follower outside the ISR
about: The twin of kafka-14372-search-broken with what 3.3.2 and 3.4.0 have.
model: kafka
generation: "3.5"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, elections: 0, lag_timeouts: 1,
      max_leader_epoch: 0, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off, reader: on, fetch_from_follower: on}
check: [preferred-in-sync, reader-not-reset, reader-misses-nothing]
expect:
  preferred-in-sync: holds
  reader-not-reset: holds
  reader-misses-nothing: holds
limits: {states: 50000000}
refs: [KAFKA-14372, KIP-392]
