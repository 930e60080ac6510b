name: kafka-2960-fixed
title: "KAFKA-2960: with the fix, a former leader fails its pending writes instead of acknowledging lost records"
about: >-
  This spec runs the same scenario as kafka-2960-broken with the fix from Kafka 0.10.0. With the fix, b1 returns
  NOT_LEADER_OR_FOLLOWER when it becomes a follower, and the producer resends the record to the new leader.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1}
check: [ack-is-own-record, acked-all-never-lost, wait-belongs-to-leader]
expect:
  ack-is-own-record: holds
  acked-all-never-lost: holds
  wait-belongs-to-leader: holds
refs: [KAFKA-2960]
steps:
  - produce: {to: b1, values: v}
    expect: {waiting: v}
  - elect: b2
  - learn: b2
  - learn: b1
    note: b1 returns NOT_LEADER_OR_FOLLOWER for record v, and the producer looks up the new leader.
    expect: {role: {b1: follower}, log: {b1: none}, waiting: {b1: none}}
  - produce: {to: b2, values: w}
  - retry: {value: v}
  - replicate: {follower: b1, rounds: 2}
    expect: {log: {b1: "w, v"}, committed: "w, v", acked: "v, w"}
