name: producer-retry-search-fixed
title: "KIP-98: with idempotence, a producer retry never duplicates a record"
about: This spec runs the same scenario as producer-retry-search-broken with enable.idempotence=true, available since Kafka 0.11.
model: kafka
generation: "4.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw, retries: 1,
      idempotence: on}
check: [no-duplicate-committed, sequence-in-order, acked-all-never-lost]
expect:
  no-duplicate-committed: holds
  sequence-in-order: holds
  acked-all-never-lost: holds
limits: {states: 50000000}
refs: [R35, KIP-98]
