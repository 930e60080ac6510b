name: hw-is-smallest-isr-leo
title: The high watermark is the smallest log end offset in the ISR
about: >-
  The log end offsets are 15, 12 and 10. The high watermark advances from 10 to 12 when the slowest follower leaves the
  ISR.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [hw-within-isr]
refs: [A22, B01]
steps:
  - produce: {values: a, count: 10}
  - replicate: {follower: b3, rounds: 1}
  - fetch: b3
  - produce: {values: b, count: 2}
  - replicate: {follower: b2, rounds: 1}
  - fetch: b2
    expect: {hw: {b1: 10}}
  - produce: {values: c, count: 3}
    expect: {leo: {b1: 15, b2: 12, b3: 10}, known_leo: {b2: 12, b3: 10}, hw: {b1: 10}}
  - shrink: b3
  - alter-partition
  - answer:
    expect: {hw: {b1: 12}, known_isr: "1,2"}
