name: isr-expansion-ignores-epoch-start
title: "KAFKA-7128: data loss when an ISR expansion adds a follower that lacks a committed record"
about: >-
  This script repeats isr-expansion-waits-for-epoch-start without the fix for KAFKA-7128. b3 joins the ISR without a committed
  record and is then elected leader.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, isr_join_needs_epoch_start: off}
check: [committed-never-lost]
expect:
  committed-never-lost: violated
refs: [A29, A30, KAFKA-7128]
steps:
  - shrink: b3
    expect: {pending: shrink}
  - alter-partition
  - answer:
    expect: {known_isr: "1,2"}
  - produce: {values: a}
  - replicate: b2
  - fetch: b2
    expect: {committed: a}
  - elect: b2
    expect: {leader: b2, isr: "1,2"}
  - learn: b2
    expect: {hw: {b2: 0}}
  - learn: b3
  - fetch: b3
    expect: {known_leo: {b3: 0}, hw: {b2: 0}, pending: expand}
  - alter-partition:
    expect: {isr: "1,2,3"}
  - answer
  - elect: b3
  - learn: b3
    expect: {role: {b3: leader}, leo: {b3: 0}, committed: a}
