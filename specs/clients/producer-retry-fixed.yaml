name: producer-retry-fixed
title: "KIP-98: the new leader recognizes an idempotent producer's retry and appends no duplicate"
about: >-
  This script runs the same scenario as producer-retry-broken with enable.idempotence=true, available since Kafka 0.11. The new
  leader recognizes the retry as a duplicate, because it tracks each producer's last five batches. The leader returns
  the offset of the first copy and does not append a second copy.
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
  - produce: {to: b1, values: v}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: v, acked: v}
  - elect: b2
    note: The successful Produce response is lost before it reaches the producer.
  - learn: b2
  - learn: b1
  - retry: {value: v, to: b2}
    note: b2 detects a duplicate sequence number. The record is already committed, so the request succeeds.
    expect: {offsets: 0, log: {b2: v}, waiting: none, acked: v}
  - replicate: {follower: b1, rounds: 2}
    expect: {committed: v, log: {b1: v}}
