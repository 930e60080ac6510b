name: kafka-18723-search-broken
title: "KAFKA-18723: logs can diverge if a follower copies a record that is stamped with a future leader epoch"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-18723-broken describes
  the bug and replays one example.
model: kafka
generation: "4.0"
set: {replicas: 3, min_insync_replicas: 1, records: 3, fetch_records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, drop_stale_fetches: on, reelection_resets_follower_state: on}
init:
  leader_epoch: 1
  log: {b1: "a, x", b2: a, b3: a}
  epochs: {b1: "0, 2"}
  hw: {b1: 1, b2: 1, b3: 1}
  although: records-ahead
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: {violated: 15}
limits: {states: 50000000}
refs: [KAFKA-18723]
