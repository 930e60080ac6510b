name: kafka-15109-search-broken
title: "KAFKA-15109: a leader's ISR change is stuck during KRaft migration"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-15109-broken describes
  the bug and replays one example.
model: kafka
generation: "3.6"
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 3,
      fetch_response_hw: after, hw_waits_for_caught_up: off, zk_mode_brokers: on, migration_shrink_keeps_leader_epoch: on}
check: [pending-change-under-way]
expect:
  pending-change-under-way: {violated: 5}
limits: {states: 50000000}
refs: [KAFKA-15109, KIP-866]
