name: kafka-6082-search-broken
title: "KAFKA-6082: a zombie controller causes two leaders in one epoch and data loss"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-6082-broken describes
  the bug and replays one example.
model: kafka
generation: "2.0"
set: {replicas: 3, min_insync_replicas: 1, records: 1, planned_elections: 1, controller_failovers: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on}
check: [one-leader-per-epoch, committed-on-leader]
expect:
  one-leader-per-epoch: {violated: 6}
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [KAFKA-6082]
