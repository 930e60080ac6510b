name: kafka-16452-broken
title: "KAFKA-16452: a leader fails every fetch when the record at its high watermark is only in tiered storage"
about: >-
  All records are in remote storage, and b2's local log starts at offset 3. b2 crashes before it checkpoints its high
  watermark, so it restarts with a high watermark of 0. b2 then becomes leader. In Kafka 3.6 and 3.7, a leader can
  advance its high watermark only if it finds the current high watermark's offset in a local segment. Offset 0 is only
  in remote storage, so every fetch fails. What operators see: the leader logs "OffsetOutOfRangeException: Received
  request for offset 0 ... but we only have log segments upto". Followers never catch up, and acks=all requests time
  out.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1, checkpoints: 1, restart_before_fence: on}
check: [hw-position-known, remote-matches-committed, history-has-no-hole]
expect:
  hw-position-known: violated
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
    expect: {refused: is below its local log start offset 3}
  - settle:
    expect: {hw: {b2: 0}, known_leo: {b1: unknown}}
