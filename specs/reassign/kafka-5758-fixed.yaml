name: kafka-5758-fixed
title: "KAFKA-5758: with the fix, a reassigned partition does not fail the rest of a Fetch request"
about: >-
  This spec runs the same scenario as kafka-5758-broken with the fix from Kafka 1.0. With the fix, a reassigned
  partition no longer makes the rest of the Fetch request fail. What operators see: one partition gets an error, and the
  other partitions stay in sync.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, unassigned_fetch: answered}
check: [fetcher-alive]
expect:
  fetcher-alive: holds
refs: [KAFKA-5758]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
  - other-leaves: b2
    expect: {refused: the rest of the request succeeds, fetcher: {b2: running}}
  - produce: {to: b1, values: b}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: "a, b", isr: "b1, b2"}
