name: kafka-14372-progress-broken
title: "KAFKA-14372: a consumer redirected to an out-of-sync follower stalls forever"
about: >-
  This spec checks whether the bug can block progress forever. The spec kafka-14372-broken describes the bug and
  replays one example. A follower outside the ISR may stop fetching permanently.
model: kafka
generation: "3.3"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 1,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off, consumer: on, fetch_from_follower: on}
fairness: silent
check: [reader-advances]
expect:
  reader-advances: {violated: 8}
limits: {states: 50000000}
refs: [KAFKA-14372, KIP-392]
