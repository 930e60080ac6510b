name: kafka-10101-search-broken
title: "KAFKA-10101: a crash followed by a power failure can leave undetected log corruption"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-10101-broken describes
  the bug and replays one example.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, torn_writes: on, power_failures: 1, process_crashes: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, restart_before_fence: on}
check: [recovered-is-durable]
expect:
  recovered-is-durable: {violated: 6}
limits: {states: 50000000}
refs: [KAFKA-10101]
