name: kafka-13207-search-broken
title: "KAFKA-13207: data loss when a broker becomes leader but its old fetcher thread still truncates the log"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-13207-broken describes
  the bug and replays one example.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 3, lag_timeouts: 0,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_diverging_fetch_offset: on,
      drop_stale_fetches: on, reelection_resets_follower_state: on}
check: [committed-on-leader, never-truncates-committed]
expect:
  committed-on-leader: {violated: 16}
  never-truncates-committed: {violated: 16}
limits: {states: 50000000}
refs: [KAFKA-13207]
