name: kafka-1097-search-broken
title: "KAFKA-1097: a broker outside the replica assignment can join the ISR"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-1097-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 3, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never, leader_keeps_old_assignment: on}
check: [leader-in-isr]
expect:
  leader-in-isr: {violated: 5}
limits: {states: 50000000}
refs: [KAFKA-1097, KAFKA-1170]
