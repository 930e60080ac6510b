name: rolling-restart
title: A rolling restart that waits for a full ISR after each broker causes no data loss
about: >-
  This script uses the protocol before KIP-101, in which restarts can lose committed records. Waiting until the
  partition is fully replicated before each restart avoids that loss here.
model: kafka
generation: hw-truncation
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, acked-all-never-lost]
refs: [B17, B20]
steps:
  - produce: {values: a, count: 3}
  - settle:
    expect: {acked: a-1..a-3}
  - shut-down: b1
    expect: {leader: b2, leader_epoch: 1}
  - settle
  - stop: b1
  - restart: b1
  - settle:
    expect: {under_replicated: no, isr: "1,2,3"}
  - shut-down: b2
    expect: {leader: b1, leader_epoch: 2}
  - settle
  - stop: b2
  - restart: b2
  - settle:
    expect: {under_replicated: no}
  - shut-down: b3
    expect: {leader: b1, leader_epoch: 2}
  - settle
  - stop: b3
  - restart: b3
  - settle:
    expect: {under_replicated: no, log: {b1: a-1..a-3, b2: a-1..a-3, b3: a-1..a-3}}
