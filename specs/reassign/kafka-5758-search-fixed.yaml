name: kafka-5758-search-fixed
title: "KAFKA-5758: with the fix, reassigning one partition never blocks the replication of others"
about: This spec runs the same scenario as kafka-5758-search-broken with the fix from Kafka 1.0.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, reassignment: process, fetcher_failures: 1, unassigned_fetch: answered}
without: [PartitionFails, OtherFails]
check: [fetcher-alive]
expect:
  fetcher-alive: holds
limits: {states: 50000000}
refs: [KAFKA-5758]
