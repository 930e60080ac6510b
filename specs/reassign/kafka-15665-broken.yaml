name: kafka-15665-broken
title: "KAFKA-15665: a reassignment completes early and leaves the ISR below min.insync.replicas"
about: >-
  The partition is reassigned from replicas [b1, b2, b3] to [b3, b4] while b3 is out of the ISR. Up to Kafka 3.7,
  KRaft completes a reassignment as soon as the added replicas are in the ISR. When b4 catches up, the controller
  therefore removes b1 and b2 without waiting for b3. That leaves b4 as the only ISR member, so acks=all writes are
  rejected. What operators see: producers get NotEnoughReplicas, or the partition goes offline, just after a
  reassignment is reported as complete.
model: kafka
generation: "3.7"
set: {replicas: 4, initial_replicas: 3, min_insync_replicas: 2}
check: [reassignment-ends-in-sync]
expect:
  reassignment-ends-in-sync: violated
refs: [KAFKA-15665]
steps:
  - hold: b3
  - produce: {to: b1, values: a}
  - shrink: b3
  - settle:
    expect: {committed: a, isr: "b1, b2", log: {b3: none}}
  - reassign: {to: [b3, b4]}
    expect: {replicas: "b1, b2, b3, b4", adding: b4, removing: "b1, b2", leader_epoch: 0}
  - settle:
    note: b4 catches up and joins the ISR. The controller completes the reassignment without waiting for b3.
    expect: {replicas: "b3, b4", adding: none, isr: b4, leader: b4, under_min_isr: yes,
             log: {b1: none, b3: none, b4: a}}
  - produce: {to: b4, values: b}
    expect: {error: NOT_ENOUGH_REPLICAS}
  - kill: b4
  - fence: b4
    expect: {leader: nobody}
