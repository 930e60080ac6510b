name: kafka-10778-search-broken
title: "KAFKA-10778: an append that follows a disk error can cause data loss"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-10778-broken describes
  the bug and replays one example.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, failed_appends: 1, process_crashes: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, restart_before_fence: on, track_acks: with-hw}
check: [acked-all-never-lost]
expect:
  acked-all-never-lost: {violated: 8}
limits: {states: 50000000}
refs: [KAFKA-10778]
