name: kafka-14010-progress-broken
title: "KAFKA-14010: after a retriable AlterPartition error, the ISR change never completes"
about: >-
  This spec checks whether the bug can block progress forever. The spec kafka-14010-broken describes the bug and
  replays one example.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, controller_errors: 1}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: {violated: 5}
limits: {states: 50000000}
refs: [KAFKA-14010]
