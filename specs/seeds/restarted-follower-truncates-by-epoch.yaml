name: restarted-follower-truncates-by-epoch
title: "KIP-101: epoch-based truncation prevents data loss after a follower restart"
about: >-
  This script repeats restarted-follower-truncates-to-hw with KIP-101. The restarted follower sends an OffsetsForLeaderEpoch
  request, receives end offset 3, and keeps all three records.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 2, restart_before_fence: on}
check: [committed-never-lost, acked-all-never-lost, hw-within-isr]
refs: [B09, B11, B18, B19, KIP-101]
steps:
  - produce: {values: m, count: 2}
  - replicate: {follower: b2, rounds: 3}
  - produce: {values: last}
  - replicate: b2
  - fetch: b2
    expect: {leo: {b1: 3, b2: 3}, hw: {b1: 3, b2: 2}, acked: "m-1, m-2, last"}
  - kill: b2
  - restart: b2
  - learn: b2
    expect: {truncating: {b2: yes}, leo: {b2: 3}}
  - lookup: b2
    expect: {leo: {b2: 3}, truncating: {b2: no}}
  - kill: b1
  - fence: b1
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: "m-1, m-2, last"}}
