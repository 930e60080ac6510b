name: kafka-725-search-broken
title: "KAFKA-725: a leader change can reset a consumer's offset although no record is lost"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-725-broken describes the
  bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 2, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 2, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, consumer: on, read_above_hw_is_error: on}
check: [reader-not-reset, reader-misses-nothing]
expect:
  reader-not-reset: {violated: 9}
  reader-misses-nothing: holds
limits: {states: 50000000}
refs: [KAFKA-725, KIP-207]
