name: kafka-10778-fixed
title: "KAFKA-10778: with the fix, the leader accepts no writes after a failed append"
about: >-
  This spec runs the same scenario as kafka-10778-broken with the fix from Kafka 2.8. With the fix, the leader accepts
  no writes after a failed append, so it acknowledges the second record only after a restart. The first record is still in the log
  after the restart, although its Produce request failed. Kafka's guarantees allow that outcome. Kafka 0.11 does not
  have this bug, because a disk error halts the broker immediately.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, restart_before_fence: on, append_after_failed_append: off}
check: [acked-all-never-lost]
expect:
  acked-all-never-lost: holds
refs: [KAFKA-10778]
steps:
  - fence: b2
  - learn: b1
  - lag-out: b2
  - half-append: {to: b1, values: x}
    expect: {error: KAFKA_STORAGE_ERROR, role: {b1: down}}
  - produce: {to: b1, values: y}
    expect: {error: no answer, acked: none}
  - restart: b1
    expect: {log: {b1: x}}
  - learn: b1
    expect: {role: {b1: leader}, log: {b1: x}}
  - produce: {to: b1, values: y}
    note: The producer retries, and the record gets its own offset.
    expect: {offsets: 1, log: {b1: "x, y"}, acked: y}
