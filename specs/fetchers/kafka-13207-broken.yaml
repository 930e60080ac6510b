name: kafka-13207-broken
title: "KAFKA-13207: data loss when a replica fetcher truncates the log after its broker became leader"
about: >-
  Follower b1 receives a Fetch response that tells it to truncate to offset 0. Before the fetcher thread truncates, b1
  becomes leader again and commits the record at offset 0. The fetcher thread then truncates the committed record.
  What operators see (2.8.0): a broker that has just become leader logs a truncation, and its log is shorter than its
  followers' logs.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, ignore_diverging_fetch_offset: on}
check: [never-truncates-committed, committed-on-leader]
expect:
  never-truncates-committed: violated
  committed-on-leader: violated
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
    note: The fetcher truncates without checking that it still owns the partition.
    expect: {role: {b1: leader}, leo: {b1: 0, b2: 1}, hw: {b1: 0}}
