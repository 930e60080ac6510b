name: kafka-16452-search-fixed
title: "KAFKA-16452: with the fix, a high watermark below the local log start offset is harmless"
about: This spec runs the same scenario as kafka-16452-search-broken with the fix from Kafka 3.8.
model: kafka
generation: "3.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0, max_leader_epoch: 1,
      fetch_response_hw: after, hw_waits_for_caught_up: off, remote_segment_copies: 1, retentions: 1, checkpoints: 1, process_crashes: 1, restart_before_fence: on}
check: [hw-position-known]
expect:
  hw-position-known: holds
limits: {states: 50000000}
refs: [KAFKA-16452]
