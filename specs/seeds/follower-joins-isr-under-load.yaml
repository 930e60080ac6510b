name: follower-joins-isr-under-load
title: "KAFKA-4485: with the fix, ISR expansion starts even under continuous writes"
about: >-
  The leader appends one record between consecutive fetches. The high watermark waits for a caught-up follower outside
  the ISR, so that follower can reach the high watermark and join.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-never-lost]
refs: [A22, KAFKA-4485]
steps:
  - fence: b2
  - unfence: b2
  - learn: b1
    expect: {known_isr: b1}
  - lag-out: b2
    expect: {caught_up: {b2: no}}
  - produce: {values: r, acks: 1}
  - replicate: b2
  - produce: {values: r, acks: 1}
  - replicate: b2
  - produce: {values: r, acks: 1}
  - replicate: b2
  - produce: {values: r, acks: 1}
  - replicate: b2
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {pending: expand}
