name: kafka-1097-search-fixed
title: "KAFKA-1097: with the fix, only assigned replicas join the ISR"
about: >-
  This spec runs the same scenario as kafka-1097-search-broken with the fix from Kafka 0.8.1. Incrementing the leader
  epoch would not be enough, because Fetch requests did not yet carry the epoch.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 3, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never}
check: [leader-in-isr]
expect:
  leader-in-isr: holds
limits: {states: 50000000}
refs: [KAFKA-1097, KAFKA-1170]
