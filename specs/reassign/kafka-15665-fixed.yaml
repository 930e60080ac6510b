name: kafka-15665-fixed
title: "KAFKA-15665: with the fix, a reassignment waits until all target replicas are in the ISR"
about: >-
  This spec runs the same scenario as kafka-15665-broken with the fix from Kafka 3.8. With the fix, the reassignment
  does not remove b1 and b2 until b3 has rejoined the ISR. What operators see: the reassignment stays in progress
  while any target replica lags.
model: kafka
generation: "3.7"
set: {replicas: 4, initial_replicas: 3, min_insync_replicas: 2, reassignment_waits_for_added_only: off}
check: [reassignment-ends-in-sync]
expect:
  reassignment-ends-in-sync: holds
refs: [KAFKA-15665]
steps:
  - hold: b3
  - produce: {to: b1, values: a}
  - shrink: b3
  - settle:
    expect: {committed: a, isr: "b1, b2", log: {b3: none}}
  - reassign: {to: [b3, b4]}
  - settle:
    expect: {replicas: "b1, b2, b3, b4", adding: b4, removing: "b1, b2", isr: "b1, b2, b4", leader: b1,
             under_min_isr: no}
  - release: b3
  - settle:
    expect: {replicas: "b3, b4", removing: none, isr: "b3, b4", leader: b3, log: {b1: none, b2: none, b3: a, b4: a}}
