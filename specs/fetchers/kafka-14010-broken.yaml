name: kafka-14010-broken
title: "KAFKA-14010: a failed AlterPartition retry leaves an ISR shrink pending forever"
about: >-
  b1 asks the controller to remove b2 from the ISR and receives a retriable error. b1 cannot enqueue the retry because
  the first request still occupies the queue. The ISR change stays pending, and the high watermark keeps waiting for
  b2. What operators see (2.7 to 3.0): the leader logs "Retrying" and then "Failed to enqueue ISR change state", and
  the ISR does not change until the next leader epoch.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1}
check: [pending-change-under-way]
expect:
  pending-change-under-way: violated
refs: [KAFKA-14010]
steps:
  - produce: {to: b1, values: a}
  - hold: b2
  - shrink: b2
    expect: {pending: {b1: shrink}, proposal: requested}
  - retriable-error: b1
    expect: {pending: {b1: shrink}, proposal: none}
  - settle:
    note: No AlterPartition request is in flight, and b1 will not send another.
    expect: {pending: {b1: shrink}, isr: "b1, b2", committed: none}
