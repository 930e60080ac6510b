name: kafka-14010-search-fixed
title: "KAFKA-14010: with the fix, the leader drops an ISR change that it cannot retry"
about: >-
  This spec runs the same scenario as kafka-14010-search-broken with the fix from Kafka 3.1. Since Kafka 3.2.1, the
  leader resends the request instead.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, controller_errors: 1,
      alter_partition_on_error: dropped}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
limits: {states: 50000000}
refs: [KAFKA-14010]
