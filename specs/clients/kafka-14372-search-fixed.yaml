name: kafka-14372-search-fixed
title: "KAFKA-14372: with the fix, the leader never chooses a read replica outside the ISR"
about: This spec runs the same scenario as kafka-14372-search-broken with the fix from Kafka 3.3.2 and 3.4.0.
model: kafka
generation: "3.5"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 1,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off, consumer: on, fetch_from_follower: on}
check: [preferred-in-sync, reader-not-reset, reader-misses-nothing]
expect:
  preferred-in-sync: holds
  reader-not-reset: holds
  reader-misses-nothing: holds
limits: {states: 50000000}
refs: [KAFKA-14372, KIP-392]
