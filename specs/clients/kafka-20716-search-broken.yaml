name: kafka-20716-search-broken
title: "KAFKA-20716: unclean leader election can leave a transaction that no coordinator completes"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-20716-broken describes
  the bug and replays one example.
model: kafka
generation: "3.6"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, planned_elections: 0, unclean_elections: 1,
      lag_timeouts: 1, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      track_acks: with-hw, transaction_markers: 1}
without: [AbortHanging]
check: [open-has-owner]
expect:
  open-has-owner: {violated: 8}
limits: {states: 50000000}
refs: [KAFKA-20716, KIP-98]
