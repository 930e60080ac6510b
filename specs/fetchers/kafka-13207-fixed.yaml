name: kafka-13207-fixed
title: "KAFKA-13207: with the fix, a replica fetcher does not truncate a partition it no longer owns"
about: >-
  This spec runs the same scenario as kafka-13207-broken with the fix from Kafka 2.8.1 and 3.0. With the fix, the
  fetcher takes a lock and truncates only if it is still responsible for the partition. What operators see: a leader never
  logs a truncation.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, ignore_diverging_fetch_offset: on, fetcher_truncates_removed_partition: off}
check: [never-truncates-committed, committed-on-leader]
expect:
  never-truncates-committed: holds
  committed-on-leader: holds
refs: [KAFKA-13207]
steps:
  - produce: {to: b1, values: m}
  - elect: b2
  - learn: b2
  - learn: b1
  - fetch: b1
    expect: {in_flight: {b1: "diverging: epoch 0 ends at 0"}}
  - respond: b1
    note: b1's fetcher has read the response and updated the high watermark, but has not truncated yet.
    expect: {in_flight: {b1: "diverging: epoch 0 ends at 0"}, leo: {b1: 1}}
  - elect: b1
  - learn: b1
  - learn: b2
  - fetch: b2
  - respond: b2
  - respond: b2
  - replicate: {follower: b2, rounds: 3}
    expect: {committed: m, hw: {b1: 1}}
  - respond: b1
    expect: {role: {b1: leader}, leo: {b1: 1, b2: 1}, hw: {b1: 1}}
