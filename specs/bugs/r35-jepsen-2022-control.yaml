# This spec is a control: it reproduces no bug and has no fixed counterpart.
name: r35-jepsen-2022-control
title: "Jepsen 2022: replication alone does not change or move records that consumers have read"
about: >-
  Jepsen found duplicates and shifted offsets in a Kafka-compatible system, caused by retries of idempotent and
  transactional producers. This spec checks replication alone: consumed records never change, and replicas agree
  below their high watermarks. The specs retry-broken and retry-fixed cover retries without and with
  idempotence. Producer epochs are not modeled. In a cluster: if you see duplicates or shifted offsets,
  investigate producer IDs and transactions first.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 1, reply_hw: after, hw_waits_for_caught_up: off, equal_epoch_news: off}
check: [log-matching-below-hw, consumer-repeatable, committed-stable]
expect:
  log-matching-below-hw: holds
  consumer-repeatable: holds
  committed-stable: holds
limits: {states: 50000000}
refs: [R35]
