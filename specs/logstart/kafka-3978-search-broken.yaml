name: kafka-3978-search-broken
title: "KAFKA-3978: a restart can leave the high watermark below the log start offset"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-3978-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 3, lag_timeouts: 0,
      max_leader_epoch: 3, checkpoints: 1, restart_before_fence: on, hw_waits_for_caught_up: off, retentions: 1,
      retention_stops_at_hw: on}
check: [hw-not-below-log-start, fetcher-alive]
expect:
  hw-not-below-log-start: {violated: 7}
  fetcher-alive: {violated: 12}
limits: {states: 50000000}
refs: [KAFKA-3978]
