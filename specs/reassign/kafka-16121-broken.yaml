name: kafka-16121-broken
title: "KAFKA-16121: during KRaft migration, an added replica stays out of the ISR until an election"
about: >-
  During a migration to KRaft, brokers in ZooKeeper mode ignore LeaderAndIsr requests that do not increase the leader
  epoch. The KRaft controller adds b3 to the assignment without a new leader epoch. Leader b1 does not learn that b3 is
  a replica, so b3 copies the log but cannot join the ISR. What operators see: a reassignment makes no progress during a
  migration.
model: kafka
generation: "2.1"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, reassigned_by: kraft,
      reassignment_raises_epoch: removals, leader_misses_isr_updates: on}
refs: [KAFKA-16121]
steps:
  - produce: {to: b1, values: a}
  - settle
  - reassign: {to: [b1, b3]}
    expect: {replicas: "b1, b2, b3", adding: b3, leader_epoch: 0}
  - learn: b1
    expect: {refused: already has the latest metadata}
  - settle:
    expect: {log: {b3: a}, known_replicas: "b1, b2", known_leo: {b3: unknown}, isr: "b1, b2", adding: b3}
  - elect: b2
  - settle:
    note: The election increments the leader epoch, so the brokers accept the new replica assignment.
    expect: {leader: b2, known_replicas: "b1, b2, b3", isr: "b1, b2, b3"}
