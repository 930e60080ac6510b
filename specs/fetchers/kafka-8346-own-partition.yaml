name: kafka-8346-own-partition
title: "KAFKA-8346: even with the fix, a failed partition is not fetched until the next leader epoch"
about: >-
  With KIP-461, b2 stops fetching the partition in which the error occurred. A metadata update within the same leader
  epoch does not resume fetching. What operators see (2.3): FailedPartitionsCount is 1 until a leader election.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, partition_error_kills_fetcher: off}
check: [fetcher-alive]
expect:
  fetcher-alive: violated
refs: [KAFKA-8346, KIP-461]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: [b2, b3], rounds: 2}
    expect: {committed: a}
  - partition-fails: b2
    expect: {fetcher: {b2: failed}}
  - produce: {to: b1, values: b}
  - shrink: b2
  - settle:
    expect: {isr: "b1, b3", committed: "a, b", log: {b2: a}, fetcher: {b2: failed}}
  - elect: b3
  - settle:
    expect: {isr: "b1, b2, b3", log: {b2: "a, b"}, fetcher: {b2: running}}
