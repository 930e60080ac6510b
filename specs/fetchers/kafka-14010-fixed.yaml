name: kafka-14010-fixed
title: "KAFKA-14010: with the fix, the leader resends AlterPartition after a retriable error"
about: >-
  This spec runs the same scenario as kafka-14010-broken with the fix from Kafka 3.2.1 and 3.3. With the fix, the
  leader removes the failed request from the queue first, so it can enqueue the retry. What operators see: the leader logs
  "Retrying", and the ISR changes.
model: kafka
generation: "3.3"
set: {replicas: 2, min_insync_replicas: 1}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
refs: [KAFKA-14010]
steps:
  - produce: {to: b1, values: a}
  - hold: b2
  - shrink: b2
    expect: {pending: {b1: shrink}, proposal: requested}
  - retriable-error: b1
    expect: {refused: retried immediately, proposal: requested}
  - settle:
    expect: {isr: b1, committed: a}
