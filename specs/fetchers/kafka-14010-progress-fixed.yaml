name: kafka-14010-progress-fixed
title: "KAFKA-14010: with the fix, an ISR change does not stay pending after a retriable error"
about: >-
  This spec runs the same scenario as kafka-14010-progress-broken with the fix from Kafka 3.1. The leader drops the
  ISR change that it cannot retry.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, controller_errors: 1,
      alter_partition_on_error: dropped}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: holds
limits: {states: 50000000}
refs: [KAFKA-14010]
