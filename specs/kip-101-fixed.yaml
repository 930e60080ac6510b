name: kip-101-fixed
title: "KIP-101: committed records survive when a restarted follower truncates by leader epoch"
about: >-
  Since Kafka 0.11, each replica records the start offset of each leader epoch in its epoch cache. A restarted
  follower sends OffsetsForLeaderEpoch to learn where its last epoch ends on the leader, and keeps all records
  below that offset. This spec is kip-101-data-loss with that fix. The search covers 2 replicas, 1 record, 1
  process crash, 2 session expiries and 2 lag timeouts. It excludes power failures, unclean leader elections and
  planned leader changes. Outside these bounds, 0.11 has other bugs, such as KAFKA-6361 and KAFKA-7128.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 2, records: 1, kills: 1, fences: 2, unfences: 2, lag_timeouts: 2,
      max_leader_epoch: 2, restart_before_fence: on, reply_hw: after, hw_waits_for_caught_up: off}
without: [Elect]
check: [committed-on-leader, hw-within-maximal-isr]
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
symmetry: off
limits: {states: 50000000, memory: 1GiB}
refs: [KIP-101, KAFKA-1211]
