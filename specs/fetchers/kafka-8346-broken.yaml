name: kafka-8346-broken
title: "KAFKA-8346: an error in one partition stops the replica fetcher thread for healthy partitions"
about: >-
  Follower b2 fetches several partitions with one fetcher thread. An error in one partition kills the thread. b2 stops
  fetching a healthy partition too, and stays out of that partition's ISR until the leader changes or b2 restarts.
  What operators see (up to 2.2): ReplicaFetcherThread logs "Error due to" with a stack trace, and partitions that
  have the same leader stay under-replicated.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1}
check: [fetcher-alive]
expect:
  fetcher-alive: violated
refs: [KAFKA-8346, KIP-461]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a}
  - other-fails: b2
    expect: {fetcher: {b2: dead}}
  - produce: {to: b1, values: b}
  - fetch: b2
    expect: {refused: its fetcher thread to b1 has died}
  - shrink: b2
  - settle:
    expect: {isr: b1, committed: "a, b", log: {b2: a}}
  - elect: b2
    expect: {refused: not enabled}
  - kill: b2
  - fence: b2
  - restart: b2
  - settle:
    note: The restart creates a new fetcher thread, so b2 catches up.
    expect: {isr: "b1, b2", log: {b2: "a, b"}, fetcher: {b2: running}}
