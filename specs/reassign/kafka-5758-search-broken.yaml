name: kafka-5758-search-broken
title: "KAFKA-5758: reassigning one partition can block the replication of other, healthy partitions"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-5758-broken describes
  the bug and replays one example.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, reassignment: process, fetcher_failures: 1}
without: [PartitionFails, OtherFails]
check: [fetcher-alive]
expect:
  fetcher-alive: {violated: 2}
limits: {states: 50000000}
refs: [KAFKA-5758]
