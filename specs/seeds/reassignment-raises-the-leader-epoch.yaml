name: reassignment-raises-the-leader-epoch
title: A reassignment that removes a replica increments the leader epoch without a leader change
about: Since Kafka 3.6, an ISR shrink alone does not increment the leader epoch.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost, epoch-bumped-only-when-needed]
refs: [A04, C08]
steps:
  - produce: {values: a}
  - settle:
    expect: {leader_epoch: 0, partition_epoch: 0}
  - reassign: b3
    expect: {leader: b1, leader_epoch: 1, partition_epoch: 1, isr: "1,2"}
  - settle
  - produce: {values: b}
  - settle:
    expect: {log: {b2: "a, b", b3: a}, acked: "a, b", isr: "1,2", epochs: {b1: "0, 1"}}
  - shrink: b2
    expect: {refused: stays in sync even without fetching}
  - fence: b2
    expect: {isr: b1, leader_epoch: 1, partition_epoch: 2}
