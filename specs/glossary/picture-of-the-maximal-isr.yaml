name: picture-of-the-maximal-isr
title: During ISR expansion, the high watermark already waits for the joining follower
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - replicate: b2
  - fetch: b2
  - shrink: b3
  - alter-partition
  - answer:
    expect: {hw: {b1: 1}}
  - replicate: b3
  - fetch: b3
    expect: {pending: expand, maximal_isr: "1,2,3", isr: "1,2"}
  - respond: b2
  - produce: {values: b}
  - replicate: b2
  - fetch: b2
    expect: {proposal: requested, hw: {b1: 1}, leo: {b1: 2, b2: 2, b3: 1}, known_leo: {b2: 2}}
