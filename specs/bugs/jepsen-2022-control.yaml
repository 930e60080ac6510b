# This spec is a control: it reproduces no bug and has no fixed counterpart.
name: jepsen-2022-control
title: "Jepsen 2022: without producer retries, records that consumers have read never change or move"
about: >-
  In a Kafka-compatible system, Jepsen found duplicate records and records that moved to other offsets. The cause was
  retries by idempotent and transactional producers. mc checks whether replication alone, without retries, could cause
  such anomalies. mc finds that consumed records never change, and that replicas have the same records below their
  high watermarks. The specs producer-retry-broken and producer-retry-fixed cover producer retries, with idempotence disabled and
  enabled respectively. mc does not model producer epochs. What operators see: consumers see duplicates or shifted
  offsets. Investigate producer IDs and transactions first.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off}
check: [log-matching-below-hw, consumer-repeatable, committed-stable]
expect:
  log-matching-below-hw: holds
  consumer-repeatable: holds
  committed-stable: holds
limits: {states: 50000000}
refs: [R35]
