name: picture-of-the-last-known-leader
title: Data loss when no replica is in sync or eligible to lead, so the controller re-elects the last known leader
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: none
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
  - kill: b2
  - fence: b2
  - learn: b1
  - power-failure: b1
  - fence: b1
    expect: {leader: nobody, isr: none, last_known: b1}
  - restart: b1
    expect: {leader: b1, leader_epoch: 2, isr: b1, elr: none, log: {b1: none}}
