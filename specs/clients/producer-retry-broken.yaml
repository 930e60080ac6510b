name: producer-retry-broken
title: "KIP-98: without idempotence, a retry after a lost response duplicates a record"
about: >-
  A record is committed, but the Produce response does not reach the producer. After a leader change, the producer
  retries and the new leader appends the record again. No acknowledged record is lost. What operators see: with
  enable.idempotence=false, consumers read duplicate records at two offsets after a leader change or a lost
  connection.
model: kafka
generation: "4.1"
set: {replicas: 2, min_insync_replicas: 1}
check: [no-duplicate-committed, acked-all-never-lost]
expect:
  no-duplicate-committed: violated
  acked-all-never-lost: holds
refs: [R35, KIP-98]
steps:
  - produce: {to: b1, values: v}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: v, acked: v}
  - elect: b2
    note: The successful Produce response is lost before it reaches the producer.
  - learn: b2
  - learn: b1
  - retry: {value: v, to: b2}
    expect: {offsets: 1, log: {b2: "v, v"}, epochs: {b2: "0, 1"}}
  - replicate: {follower: b1, rounds: 2}
    expect: {committed: "v, v", log: {b1: "v, v"}}
