name: kafka-1097-fixed
title: "KAFKA-1097: with the fix, a replica that a reassignment removed stays out of the ISR"
about: >-
  This spec runs the same scenario as kafka-1097-broken with the fix from Kafka 0.8.1. With the fix, the leader learns
  the replica assignment together with the ISR, even without a new leader epoch. What operators see: the removed replica
  keeps fetching harmlessly until it receives StopReplica.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, reassignment_raises_epoch: never, unassigned_fetch: answered}
check: [leader-in-isr]
expect:
  leader-in-isr: holds
refs: [KAFKA-1097, KAFKA-1170]
steps:
  - reassign: {to: [b1, b2]}
  - complete-reassignment
  - learn: b1
    expect: {known_isr: "b1, b2", known_replicas: "b1, b2"}
  - fetch: b3
    expect: {isr: "b1, b2", known_leo: {b3: unknown}}
  - stop-replica: b3
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 3}
    expect: {log: {b2: a, b3: none}, hw: {b1: 1}, committed: a}
