name: kafka-16452-fixed
title: "KAFKA-16452: with the fix, the high watermark advances even if the record at that offset is only in tiered storage"
about: >-
  This spec runs the same scenario as kafka-16452-broken with the fix from Kafka 3.8. With the fix, the leader can
  advance the high watermark even if the record at the current high watermark is only in remote storage.
model: kafka
generation: "3.8"
set: {replicas: 2, min_insync_replicas: 1, checkpoints: 1, restart_before_fence: on}
check: [hw-position-known, remote-matches-committed, history-has-no-hole]
expect:
  hw-position-known: holds
  remote-matches-committed: holds
  history-has-no-hole: holds
refs: [KAFKA-16452]
steps:
  - produce: {to: b1, values: [a, b, c]}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: "a, b, c", hw: {b1: 3, b2: 3}}
  - copy: {leader: b1, to: 3}
  - retain-local: {broker: b2, to: 3}
    expect: {local_start: {b2: 3}, log_start: {b2: 0}}
  - kill: b2
  - restart: b2
    expect: {hw: {b2: 0}, leo: {b2: 3}, isr: "b1, b2"}
  - elect: b2
  - learn: b2
  - learn: b1
    expect: {role: {b2: leader, b1: follower}, hw: {b2: 0}}
  - fetch: b1
    expect: {hw: {b2: 3}, known_leo: {b1: 3}}
  - settle:
    expect: {hw: {b1: 3, b2: 3}, isr: "b1, b2"}
