# mc found this bug; see docs/findings.md. The AlterPartition response reaches the leader before the new min ISR.
name: min-isr-raised
title: Data loss when raising min.insync.replicas makes a replica eligible to lead although it lacks an acknowledged record
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 1, track_acks: separate}
check: [acked-all-never-lost]
expect: {acked-all-never-lost: violated}
steps:
  - fence: b3
  - learn: b1
  - min-isr: 2
  - produce: {to: b1, values: a}
  - shrink: b2
  - alter-partition:
    expect: {isr: b1, elr: b2}
  - answer:
    note: The leader has not applied the new min ISR yet.
  - ack: a
    expect: {acked: a}
  - fence: b1
  - learn: b2
    expect: {leader: b2, leo: {b2: 0}}
  - learn: b1
  - replicate: {follower: b1, rounds: 1}
    expect: {leo: {b1: 0}}
