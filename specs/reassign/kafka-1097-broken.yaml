name: kafka-1097-broken
title: "KAFKA-1097: ISR expansion adds back a replica that a reassignment removed"
about: >-
  A reassignment removes broker b3 from the partition. Leader b1 learns the new ISR but not the new replica
  assignment. b3 is still fetching, so b1 adds b3 back to the ISR. After b3 stops fetching, the high watermark stalls
  until b1 removes b3 for lagging. What operators see (before 0.8.1): after a reassignment with little traffic, the ISR
  contains a broker that is not among the replicas.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, reassignment_raises_epoch: never, leader_keeps_old_assignment: on}
check: [leader-in-isr]
expect:
  leader-in-isr: violated
refs: [KAFKA-1097, KAFKA-1170]
steps:
  - reassign: {to: [b1, b2]}
    expect: {replicas: "b1, b2, b3", removing: b3}
  - complete-reassignment:
    expect: {replicas: "b1, b2", isr: "b1, b2", leader_epoch: 0, stop_replica: {b3: 0}}
  - learn: b1
    expect: {known_isr: "b1, b2", known_replicas: "b1, b2, b3"}
  - fetch: b3
    note: b1 treats b3 as an assigned replica that has caught up.
    expect: {isr: "b1, b2, b3", replicas: "b1, b2"}
  - respond: b3
  - stop-replica: b3
    expect: {role: {b3: idle}}
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 3}
    expect: {log: {b2: a}, hw: {b1: 0}, committed: none}
  - shrink: b3
    expect: {isr: "b1, b2", committed: a}
