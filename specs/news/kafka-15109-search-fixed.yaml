name: kafka-15109-search-fixed
title: "KAFKA-15109: with the fix, no ISR change is stuck during KRaft migration"
about: >-
  This spec repeats kafka-15109-search-broken with the fix: every ISR shrink raises the leader epoch.
model: kafka
generation: "3.6"
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 3,
      fetch_response_hw: after, hw_waits_for_caught_up: off, zk_mode_brokers: on}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
limits: {states: 50000000}
refs: [KAFKA-15109, KIP-866]
