name: kafka-10471-search-broken
title: "KAFKA-10471: a stale clean shutdown file can make a broker skip log recovery"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-10471-broken describes
  the bug and replays one example.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, power_failures_during_load: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after}
check: [recovered-is-durable]
expect:
  recovered-is-durable: {violated: 5}
limits: {states: 50000000}
refs: [KAFKA-10471]
