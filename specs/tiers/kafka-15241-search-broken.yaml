name: kafka-15241-search-broken
title: "KAFKA-15241: unclean leader election can leave a gap in tiered storage, causing data loss"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-15241-broken describes
  the bug and replays one example.
model: kafka
generation: "3.6"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, records: 4, session_expirations: 2, session_recoveries: 1, unclean_elections: 1, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, fetch_records: 2, remote_segment_copies: 1, retentions: 1}
check: [history-has-no-hole]
expect:
  history-has-no-hole: {violated: 13}
limits: {states: 50000000}
refs: [KAFKA-15241]
