name: kafka-8346-search-broken
title: "KAFKA-8346: an error in one partition can kill a replica fetcher thread that many partitions share"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-8346-broken describes
  the bug and replays one example.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, fetcher_failures: 1}
without: [PartitionFails]
check: [fetcher-alive]
expect:
  fetcher-alive: {violated: 2}
limits: {states: 50000000}
refs: [KAFKA-8346, KIP-461]
