name: kafka-9539-search-broken
title: "KAFKA-9539: StopReplica from an earlier reassignment can delete an in-sync replica"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-9539-broken describes
  the bug and replays one example. This spec includes the fix for KAFKA-9338, which would otherwise cause the
  same violation.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0, planned_elections: 0,
      max_leader_epoch: 3, fetch_response_hw: after, reassignment: process, reassignments: 2, fetch_session_omits_epoch: off}
check: [hw-within-controller-isr]
expect:
  hw-within-controller-isr: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-9539, KIP-570]
