name: kafka-3978-in-1-1
title: "1.1 has the fix for KAFKA-3978"
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 3, lag_timeouts: 0, max_leader_epoch: 3, checkpoints: 1, restart_before_fence: on, hw_waits_for_caught_up: off, retentions: 1, retention_stops_at_hw: on}
check: [hw-not-below-log-start]
expect: {hw-not-below-log-start: holds}
