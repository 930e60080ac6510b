name: picture-of-leader-epochs
title: A new leader writes its records with the next leader epoch
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - kill: b1
  - fence: b1
    expect: {leader: b2, leader_epoch: 1, isr: "2,3"}
  - learn: b2
  - learn: b3
  - produce: {to: b2, values: b}
    expect: {epochs: {b1: 0, b2: "0, 1"}, cache: {b1: "0 0", b2: "0 0, 1 1", b3: "0 0"}}
