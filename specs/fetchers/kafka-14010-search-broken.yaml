name: kafka-14010-search-broken
title: "KAFKA-14010: an ISR change can be pending with no AlterPartition request in flight"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-14010-broken describes
  the bug and replays one example.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, controller_errors: 1}
check: [pending-change-under-way]
expect:
  pending-change-under-way: {violated: 3}
limits: {states: 50000000}
refs: [KAFKA-14010]
