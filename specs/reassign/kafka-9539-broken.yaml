name: kafka-9539-broken
title: "KAFKA-9539: data loss when a delayed StopReplica request deletes an in-sync replica"
about: >-
  A reassignment removes b3, but the StopReplica request is delayed. A second reassignment adds b3 back, and b3
  rejoins the ISR. The delayed StopReplica request then reaches b3. The request carries no leader epoch, so b3 cannot
  tell that the request is stale. b3 deletes its log while it is in the ISR. If b3 is then elected, committed records
  are lost. What operators see (up to 2.5): a partition is reassigned away from a broker and quickly back. Afterward,
  that broker is in the ISR but has no log for the partition.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, unassigned_fetch: answered}
check: [hw-within-controller-isr, committed-on-leader]
expect:
  hw-within-controller-isr: violated
  committed-on-leader: violated
refs: [KAFKA-9539, KIP-570]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
  - replicate: {follower: b3, rounds: 2}
    expect: {committed: a}
  - reassign: {to: [b1, b2]}
  - complete-reassignment:
    expect: {replicas: "b1, b2", leader_epoch: 2, stop_replica: {b3: 2}}
  - learn: b1
  - reassign: {to: [b1, b2, b3]}
    expect: {adding: b3, leader_epoch: 3}
  - learn: b1
  - learn: b3
    note: b3 still has its log and resumes fetching.
  - lookup: b3
  - replicate: {follower: b3, rounds: 2}
    expect: {isr: "b1, b2, b3", log: {b3: a}, epoch: {b3: 3}}
  - stop-replica: b3
    expect: {log: {b3: none}, role: {b3: idle}, isr: "b1, b2, b3"}
  - elect: b3
  - learn: b3
    expect: {role: {b3: leader}, leo: {b3: 0}, committed: a}
