name: kafka-10101-search-broken
title: "KAFKA-10101: a crash followed by a power failure can leave undetected log corruption"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-10101-broken describes
  the bug and replays one example.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, torn_writes: on, lossy_crashes: 1, kills: 1, fences: 0, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 1, reply_hw: after, restart_before_fence: on}
check: [recovered-is-durable]
expect:
  recovered-is-durable: {violated: 6}
limits: {states: 50000000}
refs: [KAFKA-10101]
