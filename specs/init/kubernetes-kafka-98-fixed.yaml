name: kubernetes-kafka-98-fixed
title: "KAFKA-7414: the fix keeps a follower running after a power failure, but does not prevent data loss"
about: >-
  This spec runs the same scenario as kubernetes-kafka-98-broken with the fix from Kafka 2.1. The follower truncates
  to the start offset of the new leader's epoch. The committed record is lost, but both brokers keep running.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1}
init:
  leader: nobody
  leader_epoch: 1
  isr: [b1, b2]
  fenced: [b1, b2]
  role: {b1: down, b2: down}
  log: {b2: a}
  hw: {b2: 1}
check: [nobody-halts]
expect:
  nobody-halts: holds
refs: [Yolean/kubernetes-kafka-98, KAFKA-7414]
steps:
  - restart: b1
    expect: {leader: b1, leader_epoch: 2, leo: {b1: 0, b2: 1}, hw: {b2: 1}, committed: a}
  - learn: b1
    expect: {cache: {b1: "2 0"}}
  - restart: b2
  - learn: b2
    expect: {role: {b1: leader, b2: follower}, log: {b2: a}}
  - lookup: b2
    expect: {log: {b2: none}}
    note: b1 responds that epoch 0 ends at offset 0, where b1's earliest known epoch starts.
  - fetch: b2
    expect: {in_flight: {b2: "no records"}}
  - respond: b2
    expect: {role: {b2: follower}, isr: "b1, b2"}
