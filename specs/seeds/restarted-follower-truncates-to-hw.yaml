name: restarted-follower-truncates-to-hw
title: "KIP-101: before the fix, truncation to a stale high watermark causes data loss"
about: >-
  Both replicas have an acknowledged record, but the follower's high watermark does not cover the record yet. The
  follower restarts and truncates the record. The follower is then elected leader before it can fetch the record again.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 2, restart_before_fence: on}
check: [committed-never-lost, acked-all-never-lost, hw-within-isr]
expect:
  committed-never-lost: violated
  acked-all-never-lost: violated
  hw-within-isr: violated
refs: [B08, B09, B18, KIP-101, KAFKA-1211]
steps:
  - produce: {values: m, count: 2}
  - replicate: {follower: b2, rounds: 3}
    expect: {hw: {b1: 2, b2: 2}, isr: "1,2"}
  - produce: {values: last}
  - replicate: b2
  - fetch: b2
    expect: {leo: {b1: 3, b2: 3}, hw: {b1: 3, b2: 2}, acked: "m-1, m-2, last"}
  - kill: b2
  - restart: b2
  - learn: b2
    expect: {leo: {b2: 2}, hw: {b1: 3}, isr: "1,2"}
  - kill: b1
  - fence: b1
    expect: {leader: b2}
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: m-1..m-2}, committed: "m-1, m-2, last"}
