name: kafka-16452-search-broken
title: "KAFKA-16452: with tiered storage, fetches fail if the high watermark is below the first offset on disk"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-16452-broken describes
  the bug and replays one example.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0, max_leader_epoch: 1,
      fetch_response_hw: after, hw_waits_for_caught_up: off, remote_segment_copies: 1, retentions: 1, checkpoints: 1, process_crashes: 1, restart_before_fence: on}
check: [hw-position-known]
expect:
  hw-position-known: {violated: 10}
limits: {states: 50000000}
refs: [KAFKA-16452]
