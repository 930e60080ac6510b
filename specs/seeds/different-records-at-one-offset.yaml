name: different-records-at-one-offset
title: "A power failure causes data loss, and without leader epochs the logs stay diverged"
doc: A high watermark is only an offset, so it cannot reveal that two logs contain different records.
about: >-
  b2 crashes but keeps its record. b1 loses its copy in a power failure, becomes leader again and appends a different
  record at offset 0. b2 restarts with high watermark 1 and truncates nothing. The logs now differ below both high
  watermarks.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1}
check: [log-matching-below-hw, committed-stable]
expect:
  log-matching-below-hw: violated
  committed-stable: violated
refs: [B10, B16, KIP-101]
steps:
  - produce: {values: old}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1, b2: 1}}
  - kill: b2
  - fence: b2
    expect: {isr: b1}
  - power-failure: b1
    expect: {leo: {b1: 0}}
  - fence: b1
    expect: {leader: nobody, isr: b1}
  - restart: b1
    expect: {leader: b1}
  - learn: b1
  - produce: {to: b1, values: new}
    expect: {offsets: 0, hw: {b1: 1}}
  - restart: b2
  - learn: b2
    expect: {leo: {b2: 1}, log: {b1: new, b2: old}, hw: {b1: 1, b2: 1}}
  - settle:
    expect: {log: {b1: new, b2: old}}
