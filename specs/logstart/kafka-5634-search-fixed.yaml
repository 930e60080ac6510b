name: kafka-5634-search-fixed
title: "KAFKA-5634: with the fix, retention deletes only committed records"
about: This spec runs the same scenario as kafka-5634-search-broken with the fix from Kafka 0.11.0.1 and 1.0.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, retentions: 1, retention_stops_at_hw: on}
check: [log-start-within-hw, hw-not-below-log-start, fetcher-alive]
expect:
  log-start-within-hw: holds
  hw-not-below-log-start: holds
  fetcher-alive: holds
limits: {states: 50000000}
refs: [KAFKA-5634]
