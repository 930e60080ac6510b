name: former-leader-alter-partition-rejected
title: The controller rejects an AlterPartition request from a former leader
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-never-lost, stale-proposal-rejected]
refs: [A35, C16]
steps:
  - produce: {values: a}
  - shrink: b2
  - fence: b1
    expect: {leader: b2, leader_epoch: 1, isr: b2}
  - alter-partition:
    expect: {verdict: refused as stale, isr: b2}
  - answer:
    expect: {pending: shrink, known_isr: "1,2", hw: {b1: 0}}
    note: The ISR change stays pending, so the former leader b1 cannot commit records.
  - learn: b1
    expect: {role: {b1: follower}}
