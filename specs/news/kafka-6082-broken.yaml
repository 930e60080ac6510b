name: kafka-6082-broken
title: "KAFKA-6082: a zombie controller causes two leaders in one epoch and data loss (scripted example)"
about: >-
  A controller chooses b2 as leader, but pauses before writing to ZooKeeper. A new controller elects b3, which commits
  a record while b2 is outside the ISR. The old controller resumes and writes its decision. b2 and b3 now both act as
  leader in the same leader epoch, and b2 lacks the committed record. What operators see: ActiveControllerCount
  briefly shows two active controllers, after a long pause or an expired ZooKeeper session.
model: kafka
generation: "2.0"
set: {replicas: 3, min_insync_replicas: 1}
check: [one-leader-per-epoch, committed-on-leader]
expect:
  one-leader-per-epoch: {violated: 13}
  committed-on-leader: {violated: 13}
refs: [KAFKA-6082]
steps:
  - depose: b2
    expect: {leader: b1, leader_epoch: 0}
  - elect: b3
  - learn: [b3, b1]
    expect: {leader: b3, leader_epoch: 1}
  - hold: b2
  - produce: {to: b3, values: a}
  - replicate: {follower: b1, rounds: 2}
  - shrink: {follower: b2, leader: b3}
    expect: {isr: "b1, b3", committed: a}
  - deposed-writes:
    expect: {leader: b2, leader_epoch: 1, isr: "b1, b2, b3"}
  - learn: b2
    expect: {role: {b2: leader, b3: leader}, epoch: {b2: 1, b3: 1}, log: {b2: none, b3: a}}
