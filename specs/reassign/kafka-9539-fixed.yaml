name: kafka-9539-fixed
title: "KAFKA-9539: with the fix, a broker ignores a StopReplica request with a stale leader epoch"
about: >-
  KIP-570 adds the leader epoch to the StopReplica request, so a broker can recognize a stale request. What operators see
  (2.6): the broker logs "Ignoring StopReplica request ... since its associated leader epoch is smaller than the
  current leader epoch".
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, stop_replica_without_epoch: off, unassigned_fetch: answered}
check: [hw-within-controller-isr, committed-on-leader]
expect:
  hw-within-controller-isr: holds
  committed-on-leader: holds
refs: [KAFKA-9539, KIP-570]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
  - replicate: {follower: b3, rounds: 2}
    expect: {committed: a}
  - reassign: {to: [b1, b2]}
  - complete-reassignment:
    expect: {replicas: "b1, b2", leader_epoch: 2, stop_replica: {b3: 2}}
  - learn: b1
  - reassign: {to: [b1, b2, b3]}
  - learn: b1
  - learn: b3
  - lookup: b3
  - replicate: {follower: b3, rounds: 2}
    expect: {isr: "b1, b2, b3", log: {b3: a}, epoch: {b3: 3}}
  - stop-replica: b3
    expect: {log: {b3: a}, role: {b3: follower}, stop_replica: {b3: none}}
  - elect: b3
  - settle:
    expect: {leader: b3, committed: a, log: {b1: a, b2: a, b3: a}}
