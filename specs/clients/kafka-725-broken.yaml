name: kafka-725-broken
title: "KAFKA-725: a new leader's stale high watermark resets a consumer's offset"
about: >-
  A consumer has read every committed record from leader b1. Follower b2 has the same records, but its high watermark
  is still lower than b1's when it becomes leader. The consumer's offset is above that high watermark, so b2 rejects
  the offset as out of range. No record was lost. What operators see (development builds before 0.10.0): after a
  leader change, consumers reset their offsets. The consumers reread records if auto.offset.reset=earliest, and skip
  records if auto.offset.reset=latest.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, read_above_hw_is_error: on}
check: [reader-not-reset, reader-misses-nothing]
expect:
  reader-not-reset: violated
  reader-misses-nothing: holds
refs: [KAFKA-725, KIP-207]
steps:
  - produce: {to: b1, values: v}
  - replicate: {follower: b2, rounds: 2}
  - produce: {to: b1, values: w}
  - replicate: {follower: b2, rounds: 1}
  - fetch: b2
    expect: {hw: {b1: 2, b2: 1}, committed: "v, w"}
  - poll: b1
    expect: {position: 2, consumed: "v, w"}
  - elect: b2
  - learn: b2
  - learn: b1
  - poll: b2
    note: b2 returns OFFSET_OUT_OF_RANGE for offset 2, because its high watermark is 1. Its log end offset is 2.
    expect: {position: 0, hw: {b2: 1}, leo: {b2: 2}}
