name: kafka-15109-fixed
title: "KAFKA-15109: during KRaft migration, an epoch bump tells the leader about an ISR shrink (scripted example)"
about: >-
  With the fix, every ISR shrink raises the leader epoch while ZooKeeper-mode brokers are registered.
model: kafka
generation: "3.6"
set: {replicas: 2, min_insync_replicas: 1, zk_mode_brokers: on}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
refs: [KAFKA-15109, KIP-866]
steps:
  - replicate: b2
    expect: {known_leo: {b2: 0}}
  - kill: b2
  - fence: b2
    expect: {isr: b1, leader: b1, leader_epoch: 1}
  - learn: b1
    expect: {known_isr: {b1: b1}}
  - produce: {to: b1, values: a}
    expect: {hw: {b1: 1}, committed: a}
  - restart: b2
  - settle:
    expect: {isr: "b1, b2", log: {b2: a}}
