name: follower-never-joins-isr-under-load
title: "KAFKA-4485: under continuous writes, ISR expansion never starts because the follower is always one record behind"
about: >-
  Unlike in follower-joins-isr-under-load, the high watermark does not wait for caught-up followers outside the ISR. The leader
  is the only ISR member, so it commits each record on append.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, hw_waits_for_caught_up: off}
check: [committed-never-lost]
refs: [A22, KAFKA-4485]
steps:
  - fence: b2
  - unfence: b2
  - learn: b1
    expect: {known_isr: b1}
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
    expect: {pending: none, isr: b1}
