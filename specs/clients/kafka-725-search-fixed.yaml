name: kafka-725-search-fixed
title: "KAFKA-725: with the fix, a clean leader change does not reset a consumer's offset"
about: This spec runs the same scenario as kafka-725-search-broken with the fix from Kafka 0.10.0.0.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 2, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 2, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, consumer: on, controlled_shutdowns: 0}
check: [reader-not-reset, reader-misses-nothing]
expect:
  reader-not-reset: holds
  reader-misses-nothing: holds
limits: {states: 50000000}
refs: [KAFKA-725, KIP-207]
