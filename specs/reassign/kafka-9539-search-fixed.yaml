name: kafka-9539-search-fixed
title: "KAFKA-9539: with the fix, a delayed StopReplica request never deletes an in-sync replica"
about: >-
  This spec runs the same scenario as kafka-9539-search-broken with the fix from Kafka 2.6. The fix for KAFKA-9338
  (Kafka 2.5) is also needed. Without that fix, b2 could rejoin the ISR with a stale leader epoch and then accept the
  old StopReplica request.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0, planned_elections: 0,
      max_leader_epoch: 3, fetch_response_hw: after, reassignment: process, reassignments: 2, stop_replica_without_epoch: off,
      fetch_session_omits_epoch: off}
check: [hw-within-controller-isr]
expect:
  hw-within-controller-isr: holds
limits: {states: 50000000}
refs: [KAFKA-9539, KIP-570]
