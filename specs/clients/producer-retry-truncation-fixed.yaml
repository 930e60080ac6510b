name: producer-retry-truncation-fixed
title: "KIP-98: an idempotent producer resends records that a leader change removed, and their order is preserved"
about: >-
  The leader appends two records and loses leadership before they are replicated. The new leader rejects the later
  record with OUT_OF_ORDER_SEQUENCE_NUMBER until the earlier record arrives. Each record is committed once, in order.
model: kafka
generation: "4.1"
set: {replicas: 2, min_insync_replicas: 1, idempotence: on}
check: [no-duplicate-committed, sequence-in-order, acked-all-never-lost]
expect:
  no-duplicate-committed: holds
  sequence-in-order: holds
  acked-all-never-lost: holds
refs: [R35, KIP-98]
steps:
  - produce: {to: b1, values: first}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: first}
  - produce: {to: b1, values: [second, third]}
  - elect: b2
  - learn: b2
  - learn: b1
    expect: {waiting: {b1: none}}
  - retry: {value: third, to: b2}
    expect: {error: OUT_OF_ORDER_SEQUENCE_NUMBER, log: {b2: first}}
  - retry: {value: second, to: b2}
    expect: {error: none, offsets: 1}
  - retry: {value: third, to: b2}
    expect: {error: none, offsets: 2}
  - replicate: {follower: b1, rounds: 4}
    expect: {committed: "first, second, third", log: {b1: "first, second, third"}, acked: "first, second, third"}
