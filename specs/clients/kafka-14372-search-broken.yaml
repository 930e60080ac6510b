name: kafka-14372-search-broken
title: "KAFKA-14372: the leader can choose a preferred read replica outside the ISR"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-14372-broken describes
  the bug and replays one example. No record is lost, and the consumer's offset is not reset.
model: kafka
generation: "3.3"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 1,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off, consumer: on, fetch_from_follower: on}
check: [preferred-in-sync, reader-not-reset, reader-misses-nothing]
expect:
  preferred-in-sync: {violated: 6}
  reader-not-reset: holds
  reader-misses-nothing: holds
limits: {states: 50000000}
refs: [KAFKA-14372, KIP-392]
