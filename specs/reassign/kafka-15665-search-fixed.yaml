name: kafka-15665-search-fixed
title: "KAFKA-15665: with the fix, a reassignment never completes with a target replica out of sync"
about: This spec runs the same scenario as kafka-15665-search-broken with the fix from Kafka 3.8.
model: kafka
generation: "3.7"
set: {replicas: 4, initial_replicas: 3, min_insync_replicas: 2, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      planned_elections: 0, max_leader_epoch: 2, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassignment_waits_for_added_only: off}
check: [reassignment-ends-in-sync]
expect:
  reassignment-ends-in-sync: holds
limits: {states: 50000000}
refs: [KAFKA-15665]
