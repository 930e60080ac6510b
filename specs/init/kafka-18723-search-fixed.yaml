name: kafka-18723-search-fixed
title: "KAFKA-18723: with the fix, a record stamped with a future leader epoch causes no log divergence"
about: This spec runs the same scenario as kafka-18723-search-broken with the fix from Kafka 4.1.
model: kafka
generation: "4.1"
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
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [KAFKA-18723]
