name: producer-retry-search-broken
title: "KIP-98: without idempotence, a producer retry can duplicate a record but loses none"
about: >-
  This spec searches for the shortest trace with a duplicate like the one in producer-retry-broken. Kafka prevents duplicates
  only for idempotent producers.
model: kafka
generation: "4.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw, retries: 1}
check: [no-duplicate-committed, acked-all-never-lost]
expect:
  no-duplicate-committed: {violated: 8}
  acked-all-never-lost: holds
limits: {states: 50000000}
refs: [R35, KIP-98]
