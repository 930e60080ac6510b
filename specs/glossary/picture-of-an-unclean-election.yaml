name: picture-of-an-unclean-election
title: Unclean leader election of a replica outside the ISR causes data loss
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, unclean_elections: 1}
check: none
steps:
  - produce: {values: a}
  - settle
  - fence: b3
  - learn: b1
  - produce: {values: b}
  - hold: b3
  - settle
  - fence: b2
  - kill: b1
  - fence: b1
  - release: b3
  - unfence: b3
    expect: {leader: b3, isr: b3, leader_epoch: 2}
  - learn: b3
    expect: {sees: a, committed: "a, b"}
