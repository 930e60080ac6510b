name: picture-of-a-preferred-leader
title: Preferred leader election returns leadership to the first replica in a new leader epoch
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - elect: b2
  - settle
  - elect: b1
    expect: {leader: b1, leader_epoch: 2, isr: "1,2,3"}
