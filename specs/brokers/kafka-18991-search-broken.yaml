name: kafka-18991-search-broken
title: "KAFKA-18991: data loss when a follower applies a Fetch response from an earlier epoch"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec
  kafka-18991-broken describes the bug and replays one example.
model: kafka
generation: "4.0"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, planned_elections: 4, lag_timeouts: 0,
      max_leader_epoch: 4, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on}
check: [committed-on-leader, never-truncates-committed, hw-within-maximal-isr]
expect:
  committed-on-leader: {violated: 17}
  never-truncates-committed: {violated: 15}
  hw-within-maximal-isr: {violated: 17}
limits: {states: 50000000}
refs: [KAFKA-18991]
