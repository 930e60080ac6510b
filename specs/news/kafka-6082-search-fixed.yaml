name: kafka-6082-search-fixed
title: "KAFKA-6082: with controller fencing, each epoch has one leader and records survive"
about: >-
  This spec repeats kafka-6082-search-broken with the fix from 2.1.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, records: 1, planned_elections: 1, controller_failovers: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on}
check: [one-leader-per-epoch, committed-on-leader]
expect:
  one-leader-per-epoch: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [KAFKA-6082]
