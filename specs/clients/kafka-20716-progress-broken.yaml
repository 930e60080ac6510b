name: kafka-20716-progress-broken
title: "KAFKA-20716: after an unclean leader election, the last stable offset can stall forever"
about: >-
  This spec checks whether the bug can block progress forever. The spec kafka-20716-broken describes the bug and
  replays one example. No operator aborts the hanging transaction.
model: kafka
generation: "3.6"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, planned_elections: 0, unclean_elections: 1,
      lag_timeouts: 1, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off,
      track_acks: with-hw, transaction_markers: 2}
without: [AbortHanging]
fairness: all
check: [lso-advances]
expect:
  lso-advances: {violated: 19}
limits: {states: 50000000}
refs: [KAFKA-20716, KIP-98]
