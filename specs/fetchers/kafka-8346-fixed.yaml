name: kafka-8346-fixed
title: "KAFKA-8346: with the fix, when one partition fails, the replica fetcher keeps fetching the others"
about: >-
  With KIP-461, the fetcher thread survives and stops fetching only the failed partition. Fetching resumes when that
  partition's leader epoch changes. What operators see (2.3): FailedPartitionsCount is above 0, and the other
  partitions stay in sync.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, partition_error_kills_fetcher: off}
check: [fetcher-alive]
expect:
  fetcher-alive: holds
refs: [KAFKA-8346, KIP-461]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a}
  - other-fails: b2
    expect: {refused: the fetcher thread survives, fetcher: {b2: running}}
  - produce: {to: b1, values: b}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: "a, b", isr: "b1, b2"}
