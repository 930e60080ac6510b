name: kafka-5634-search-broken
title: "KAFKA-5634: retention can move the log start offset past the high watermark"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-5634-broken describes
  the bug and replays one example.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, retentions: 1}
check: [log-start-within-hw, hw-not-below-log-start, fetcher-alive]
expect:
  log-start-within-hw: {violated: 3}
  hw-not-below-log-start: {violated: 3}
  fetcher-alive: {violated: 7}
limits: {states: 50000000}
refs: [KAFKA-5634]
