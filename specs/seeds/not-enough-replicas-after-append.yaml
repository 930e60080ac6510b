name: not-enough-replicas-after-append
title: An ISR shrink between commit and response causes NOT_ENOUGH_REPLICAS_AFTER_APPEND
about: >-
  Since Kafka 3.7, the high watermark stops while the ISR is below min.insync.replicas, so a waiting Produce request
  normally times out. The producer gets this error only if the ISR shrinks after the record is committed and before the
  leader responds.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, track_acks: separate}
check: [after-append-reachable]
refs: [A42, D06]
steps:
  - produce: {values: a}
  - replicate: b2
  - fetch: b2
    expect: {hw: {b1: 1}, waiting: a}
  - produce: {values: b, acks: 1}
  - fence: b2
  - learn: b1
    expect: {known_isr: b1}
  - ack: a
    expect: {error: NOT_ENOUGH_REPLICAS_AFTER_APPEND, refused_after_append: a, log: {b1: "a, b"}, committed: a}
