name: kafka-7104-search-broken
title: "KAFKA-7104: an inconsistent log start offset in a Fetch response can kill the fetcher thread"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-7104-broken describes
  the bug and replays one example.
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, deletes: 1}
check: [fetcher-alive]
expect:
  fetcher-alive: {violated: 7}
limits: {states: 50000000}
refs: [KAFKA-7104]
