name: kafka-1382-search-fixed
title: "KAFKA-1382: with the fix, a leader's own write never leaves its zkVersion stale"
about: >-
  This spec repeats kafka-1382-search-broken with the fix from 0.8.2.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2, max_leader_epoch: 1,
      fetch_response_hw: after, hw_waits_for_caught_up: off, leader_misses_isr_updates: on, controlled_shutdowns: 0}
check: [stale-leader-has-news]
expect:
  stale-leader-has-news: holds
limits: {states: 50000000}
refs: [KAFKA-1382]
