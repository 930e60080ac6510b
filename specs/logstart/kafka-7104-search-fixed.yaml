name: kafka-7104-search-fixed
title: "KAFKA-7104: with the fix, DeleteRecords during a fetch never kills the fetcher thread"
about: This spec runs the same scenario as kafka-7104-search-broken with the fix from Kafka 1.0.2, 1.1.1 and 2.0.
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, deletes: 1, fetch_response_log_start: with-records}
check: [fetcher-alive]
expect:
  fetcher-alive: holds
limits: {states: 50000000}
refs: [KAFKA-7104]
