name: kafka-14010-progress-fixed
title: "KAFKA-14010: with the fix, an ISR change does not stay pending after a retriable error"
about: >-
  This spec runs the same scenario as kafka-14010-progress-broken with the fix from Kafka 3.1. The leader drops the
  ISR change that it cannot retry.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 0,
      max_leader_epoch: 0, reply_hw: after, controller_errors: 1,
      proposal_after_error: dropped}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: holds
limits: {states: 50000000}
refs: [KAFKA-14010]
