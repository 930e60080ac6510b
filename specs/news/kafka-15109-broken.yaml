name: kafka-15109-broken
title: "KAFKA-15109: a leader misses an ISR shrink during KRaft migration and is stuck (scripted example)"
about: >-
  During a migration to KRaft (KIP-866), ZooKeeper-mode brokers ignore LeaderAndIsr requests that do not raise the
  leader epoch. The KRaft controller removes the fenced follower b2 from the ISR without raising the leader epoch.
  Leader b1 ignores the change, so its high watermark waits for b2 forever. The controller rejects b1's AlterPartition
  requests because they carry a stale partition epoch. Only development builds before 3.6.0 had this bug. What
  operators see: the leader logs "INVALID_UPDATE_VERSION" at every lag check, and the high watermark stops advancing.
model: kafka
generation: "3.6"
set: {replicas: 2, min_insync_replicas: 1, zk_mode_brokers: on, migration_shrink_keeps_leader_epoch: on}
check: [pending-change-under-way]
expect:
  pending-change-under-way: {violated: 9}
refs: [KAFKA-15109, KIP-866]
steps:
  - replicate: b2
    expect: {known_leo: {b2: 0}}
  - kill: b2
  - fence: b2
    expect: {isr: b1, leader: b1, leader_epoch: 0}
  - learn: b1
    expect: {refused: "Learn b1 is not enabled", known_isr: {b1: "b1, b2"}}
  - produce: {to: b1, values: a}
  - shrink: b2
    expect: {pending: {b1: shrink}}
  - alter-partition: b1
    expect: {verdict: refused as stale}
  - answer: b1
    expect: {pending: {b1: shrink}, proposal: none, hw: {b1: 0}}
  - settle:
    expect: {hw: {b1: 0}, isr: b1, known_isr: {b1: "b1, b2"}, pending: {b1: shrink}}
    note: No request or metadata update is in flight that could complete the ISR change.
