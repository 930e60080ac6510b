name: unclean-election-lowers-latest-offset
title: Unclean leader election causes data loss and moves the latest offset backward
about: >-
  The leader is the only ISR member when it crashes. The controller elects a follower that never received the second
  record.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, unclean_elections: 1}
check: [committed-never-lost, latest-offset-monotone, consumer-repeatable]
expect:
  committed-never-lost: violated
  latest-offset-monotone: violated
  consumer-repeatable: violated
refs: [B21, C13]
steps:
  - produce: {values: a}
  - replicate: {follower: b2, rounds: 2}
  - produce: {values: b}
  - shrink: b2
  - alter-partition
  - answer:
    expect: {hw: {b1: 2}, isr: b1, acked: "a, b"}
  - latest: b1
    expect: {offsets: 2}
  - read: b1
    expect: {consumed: "a, b"}
  - kill: b1
  - fence: b1
    expect: {leader: b2, isr: b2}
  - learn: b2
    expect: {role: {b2: leader}, leo: {b2: 1}}
  - latest: b2
    expect: {offsets: 1}
  - read: b2
