name: kafka-15324-no-epoch-bump
title: "KAFKA-15324: a removed replica stays out of the ISR even if the reassignment does not raise the leader epoch"
about: >-
  KAFKA-15324 proposed keeping the leader epoch when a reassignment removes a replica; the change was never merged. The
  AlterPartition response gives the leader the new ISR but not the new assignment. The removed replica b3 fetches again,
  so the leader requests an ISR expansion, which the controller rejects. What operators see: INELIGIBLE_REPLICA or
  INVALID_REQUEST would appear briefly after a reassignment.
model: kafka
generation: "3.6"
set: {replicas: 4, initial_replicas: 3, min_insync_replicas: 1, reassignment_raises_epoch: never}
check: [leader-in-isr, hw-within-controller-isr]
expect:
  leader-in-isr: holds
  hw-within-controller-isr: holds
refs: [KAFKA-15324]
steps:
  - reassign: {to: [b1, b2, b4]}
  - learn: b1
  - learn: b4
  - fetch: b4
    expect: {pending: expand}
  - alter-partition:
    expect: {replicas: "b1, b2, b4", isr: "b1, b2, b4", leader_epoch: 0, verdict: accepted}
  - answer:
    expect: {known_isr: "b1, b2, b4", known_replicas: "b1, b2, b3, b4"}
  - fetch: b3
    note: b1 does not know yet that the reassignment removed b3.
    expect: {pending: expand, maximal_isr: "b1, b2, b3, b4"}
  - alter-partition:
    expect: {isr: "b1, b2, b4", verdict: INELIGIBLE_REPLICA}
  - answer
  - learn: b1
    expect: {known_replicas: "b1, b2, b4", known_leo: {b3: unknown}}
  - respond: b3
  - fetch: b3
    expect: {refused: UNKNOWN_LEADER_EPOCH}
  - learn: b3
    expect: {role: {b3: idle}}
