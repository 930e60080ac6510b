name: kafka-1382-search-broken
title: "KAFKA-1382: a lost ZooKeeper response leaves the leader with a stale zkVersion"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-1382-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2, max_leader_epoch: 1,
      fetch_response_hw: after, hw_waits_for_caught_up: off, leader_misses_isr_updates: on, zk_retry_conflicts_with_own_write: on, lost_isr_responses: 1}
check: [stale-leader-has-news]
expect:
  stale-leader-has-news: {violated: 2}
limits: {states: 50000000}
refs: [KAFKA-1382]
