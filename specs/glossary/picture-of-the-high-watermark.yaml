name: picture-of-the-high-watermark
title: The high watermark advances only as far as the slowest ISR member has replicated
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - replicate: [b2, b3]
  - produce: {values: b}
  - replicate: b2
  - fetch: b3
    expect: {leo: {b1: 2, b2: 2, b3: 1}, hw: {b1: 1, b2: 0}, known_leo: {b2: 1, b3: 1}, committed: a, sees: a}
