name: kafka-2960-broken
title: "KAFKA-2960: data loss when a re-elected leader acknowledges a record that it truncated"
about: >-
  Leader b1 appends a record, loses leadership and truncates the record. The Produce request for that record keeps
  waiting for the high watermark to pass the record's offset. Later, b1 becomes leader again and commits a different
  record at the same offset. The high watermark has now passed that offset, so b1 acknowledges the first record, which
  no longer exists. What operators see (before 0.10.0): leadership moves to another broker and back within the request
  timeout. Afterward, a record that was acknowledged with acks=all is missing from every broker.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, fail_produce_on_leader_change: off}
check: [ack-is-own-record, acked-all-never-lost, wait-belongs-to-leader]
expect:
  ack-is-own-record: violated
  acked-all-never-lost: violated
  wait-belongs-to-leader: violated
refs: [KAFKA-2960]
steps:
  - produce: {to: b1, values: v}
    expect: {waiting: v}
  - elect: b2
  - learn: b2
  - learn: b1
    note: b1 does not respond to the Produce request for record v.
    expect: {role: {b1: follower}, log: {b1: none}, waiting: {b1: v}}
  - produce: {to: b2, values: w}
  - replicate: {follower: b1, rounds: 1}
    expect: {log: {b1: w}, hw: {b1: 0}}
  - elect: b1
  - learn: b1
  - learn: b2
  - produce: {to: b1, values: x}
  - replicate: {follower: b2, rounds: 2}
    expect: {log: {b1: "w, x", b2: "w, x"}, committed: "w, x", acked: "v, x", waiting: {b1: none}}
