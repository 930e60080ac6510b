name: leader-stops-and-another-takes-over
title: Controlled shutdown of the leader moves leadership and increments the leader epoch
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, one-leader-per-epoch, epochs-monotone]
refs: [C16, A04]
steps:
  - elect: b2
  - elect: b1
  - settle:
    expect: {leader: b1, leader_epoch: 2}
  - produce: {values: a}
  - settle
  - shut-down: b1
    expect: {leader: b2, leader_epoch: 3, isr: "2,3"}
  - settle:
    expect: {role: {b2: leader}, follows: {b3: b2}}
  - stop: b1
  - produce: {to: b2, values: b}
  - settle:
    expect: {acked: "a, b"}
