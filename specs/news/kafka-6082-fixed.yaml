name: kafka-6082-fixed
title: "KAFKA-6082: ZooKeeper rejects a zombie controller's write, so the record survives (scripted example)"
about: >-
  Since 2.1, every controller write is conditional on the controller epoch in ZooKeeper. A controller that has
  been replaced can no longer write.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1}
check: [one-leader-per-epoch, committed-on-leader]
expect:
  one-leader-per-epoch: holds
  committed-on-leader: holds
refs: [KAFKA-6082]
steps:
  - depose: b2
    expect: {leader: b1, leader_epoch: 0}
  - elect: b3
  - learn: [b3, b1]
    expect: {leader: b3, leader_epoch: 1}
  - hold: b2
  - produce: {to: b3, values: a}
  - lookup: b1
  - replicate: {follower: b1, rounds: 2}
  - shrink: {follower: b2, leader: b3}
    expect: {isr: "b1, b3", committed: a}
  - deposed-writes:
    expect: {leader: b3, leader_epoch: 1, isr: "b1, b3"}
  - settle:
    expect: {role: {b2: follower}}
