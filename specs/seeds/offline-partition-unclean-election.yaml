name: offline-partition-unclean-election
title: Unclean leader election restores an offline partition but causes data loss
about: >-
  This script repeats offline-partition-waits-for-elr with unclean leader election enabled. b3 returns first and is elected
  without an acknowledged record. Waiting for the eligible leader replica b2 would have preserved the record.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, unclean_elections: 1}
check: [committed-never-lost, acked-all-never-lost]
expect:
  committed-never-lost: violated
  acked-all-never-lost: violated
refs: [C22, C13, B21]
steps:
  - produce: {values: a}
  - settle
  - fence: b3
    expect: {isr: "1,2", elr: none}
  - learn: b1
  - produce: {values: b}
  - hold: b3
  - settle:
    expect: {acked: "a, b", log: {b3: a}}
  - fence: b2
    expect: {isr: b1, elr: b2}
  - settle
  - kill: b1
  - fence: b1
    expect: {leader: nobody, isr: none, elr: "1,2", last_known: b1}
  - release: b3
  - unfence: b3
    expect: {leader: b3, isr: b3, elr: none, last_known: none}
  - learn: b3
    expect: {sees: a, acked: "a, b"}
