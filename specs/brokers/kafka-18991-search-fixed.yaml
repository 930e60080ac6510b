name: kafka-18991-search-fixed
title: "KAFKA-18991: records survive when followers discard Fetch responses from earlier epochs"
about: >-
  This spec repeats kafka-18991-search-broken with the fix from 3.9.1, 4.0.1 and 4.1. In both specs, a re-elected leader
  discards its old follower offsets, which rules out a separate bug.
model: kafka
generation: "4.0"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, planned_elections: 4, lag_timeouts: 0,
      max_leader_epoch: 4, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on,
      drop_stale_fetches: on}
check: [committed-on-leader, never-truncates-committed, hw-within-maximal-isr]
expect:
  committed-on-leader: holds
  never-truncates-committed: holds
  hw-within-maximal-isr: holds
limits: {states: 50000000}
refs: [KAFKA-18991]
