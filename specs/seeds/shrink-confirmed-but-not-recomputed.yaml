name: shrink-confirmed-but-not-recomputed
title: "KAFKA-13091: after an ISR shrink, the high watermark stalls until the next fetch or write"
about: >-
  The leader does not recompute the high watermark when the controller confirms the ISR shrink. No record is lost, but
  the producer waits unnecessarily.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, update_hw_after_isr_change: off}
check: [committed-never-lost]
refs: [A36, KAFKA-13091]
steps:
  - produce: {values: a}
  - replicate: {follower: b2, rounds: 2}
  - shrink: b3
  - alter-partition
  - answer:
    expect: {known_isr: "1,2", hw: {b1: 0}, waiting: a}
  - produce: {values: b}
    expect: {hw: {b1: 1}, acked: a}
