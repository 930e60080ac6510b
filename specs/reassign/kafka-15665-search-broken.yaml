name: kafka-15665-search-broken
title: "KAFKA-15665: a reassignment can complete while a target replica is out of sync"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-15665-broken describes
  the bug and replays one example.
model: kafka
generation: "3.7"
set: {replicas: 4, initial_replicas: 3, min_insync_replicas: 2, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      planned_elections: 0, max_leader_epoch: 2, fetch_response_hw: after, reassignment: process, reassignments: 1}
check: [reassignment-ends-in-sync]
expect:
  reassignment-ends-in-sync: {violated: 4}
limits: {states: 50000000}
refs: [KAFKA-15665]
