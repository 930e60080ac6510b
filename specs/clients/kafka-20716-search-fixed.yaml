name: kafka-20716-search-fixed
title: "KAFKA-20716: without unclean leader election, no transaction is left hanging"
about: This spec runs the same scenario as kafka-20716-search-broken with unclean leader election disabled.
model: kafka
generation: "3.6"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, planned_elections: 0, unclean_elections: 0,
      lag_timeouts: 1, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off,
      track_acks: with-hw, transaction_markers: 1}
without: [AbortHanging]
check: [open-has-owner]
expect:
  open-has-owner: holds
limits: {states: 50000000}
refs: [KAFKA-20716, KIP-98]
