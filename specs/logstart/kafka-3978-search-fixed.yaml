name: kafka-3978-search-fixed
title: "KAFKA-3978: with the fix, the high watermark is never below the log start offset"
about: This spec runs the same scenario as kafka-3978-search-broken with the fix from Kafka 1.0.2, 1.1 and 2.0.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 3, lag_timeouts: 0,
      max_leader_epoch: 3, checkpoints: 1, restart_before_fence: on, hw_waits_for_caught_up: off, retentions: 1,
      retention_stops_at_hw: on, hw_stays_above_start: on}
check: [hw-not-below-log-start, fetcher-alive]
expect:
  hw-not-below-log-start: holds
  fetcher-alive: holds
limits: {states: 50000000}
refs: [KAFKA-3978]
