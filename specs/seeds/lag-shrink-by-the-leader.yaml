name: lag-shrink-by-the-leader
title: The leader shrinks the ISR 30 to 45 seconds after a follower stops fetching
doc: >-
  The leader, not the controller, detects follower lag. The controller learns of the lag through an AlterPartition
  request.
about: >-
  The follower still sends heartbeats, so the controller does not fence it. replica.lag.time.max.ms is 30 seconds, and
  the leader checks for lagging followers every 15 seconds. The number of records that the follower is missing does not
  matter.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
clock: {lag: 30s, session: 9s}
check: [committed-never-lost, epoch-bumped-only-when-needed]
refs: [A26, A27, A37, C07, C09, C20]
steps:
  - advance: 1s
  - hold: b3
  - produce: {values: r, count: 15, acks: 1}
  - advance: 29s
    expect: {isr: "1,2,3", known_leo: {b3: 0}, leo: {b1: 15}}
    note: b3 is 15 records behind and still in the ISR.
  - await: {isr: "1,2", within: 16s}
    expect: {now: 45s, actions: "ProposeShrink b1 b3, AlterPartition b1", fenced: none, elr: none, leader_epoch: 0, partition_epoch: 1}
  - settle
  - release: b3
  - advance: 1s
    expect: {isr: "1,2,3"}
  - advance: 3s
  - hold: b3
  - produce: {values: s, acks: 1}
    note: b3 stopped fetching at 49 s. The lag check at 75 s is too early to remove b3, and the next check is at 90 s.
  - advance: 26s
    expect: {now: 75s, isr: "1,2,3"}
  - await: {isr: "1,2", within: 45s}
    expect: {now: 90s}
