name: lag-shrink-by-the-leader
title: A follower whose fetches stop leaves the ISR between 30 and 45 seconds later, on the leader's proposal
about: >-
  Its heartbeats go on, so the controller has no reason to fence it. The leader looks every half lag window: the
  removal is due 30 seconds after the follower was last caught up, and happens at the next look. How many records it
  lacks does not matter.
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
    note: Fifteen records behind, and in sync.
  - await: {isr: "1,2", within: 16s}
    expect: {now: 45s, actions: "ProposeShrink b1 b3, AlterPartition", fenced: none, elr: none, leader_epoch: 0, partition_epoch: 1}
  - settle
  - release: b3
  - advance: 1s
    expect: {isr: "1,2,3"}
  - advance: 3s
  - hold: b3
  - produce: {values: s, acks: 1}
    note: Held at 49 s; the look at 75 s comes too early, and the next one is at 90 s.
  - advance: 26s
    expect: {now: 75s, isr: "1,2,3"}
  - await: {isr: "1,2", within: 45s}
    expect: {now: 90s}
