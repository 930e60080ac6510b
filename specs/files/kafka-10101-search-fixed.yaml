name: kafka-10101-search-fixed
title: "KAFKA-10101: with the fix, log recovery detects every corrupt record"
about: This spec runs the same scenario as kafka-10101-search-broken with the fix from Kafka 2.8.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, torn_writes: on, power_failures: 1, process_crashes: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, restart_before_fence: on,
      recovery_point_at_end_after_recovery: off}
check: [recovered-is-durable]
expect:
  recovered-is-durable: holds
limits: {states: 50000000}
refs: [KAFKA-10101]
