name: isr-expansion-conditions
title: ISR expansion requires an unfenced follower that has reached the high watermark
doc: >-
  To join the ISR, a follower must also reach the leader epoch start offset, must not be shutting down, and must not
  have restarted since its last fetch.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost, fenced-not-in-isr]
refs: [A29]
steps:
  - fence: b3
  - learn: b1
  - lag-out: b3
  - produce: {values: a, count: 2}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 2}}
  - fetch: b3
    note: b3 cannot join the ISR because it is fenced and has not reached the high watermark.
    expect: {pending: none, known_leo: {b3: 0}, hw: {b1: 2}}
  - respond: b3
  - fetch: b3
    note: b3 has reached the high watermark but is still fenced.
    expect: {pending: none, known_leo: {b3: 2}}
  - respond: b3
  - unfence: b3
  - fetch: b3
    expect: {pending: expand, maximal_isr: "1,2,3"}
  - respond: b3
  - alter-partition
  - answer:
    expect: {isr: "1,2,3"}
