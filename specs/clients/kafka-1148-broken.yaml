name: kafka-1148-broken
title: "KAFKA-1148: a leader that becomes a follower leaves producers waiting until they time out"
about: >-
  Leader b1 appends a record and loses leadership before the record is committed. b1 never responds to the waiting
  Produce request, so the request times out. What operators see (before 0.10.0): after every leader change, acks=all
  producers stall for request.timeout.ms although the new leader is available.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, fail_produce_on_leader_change: off}
check: [wait-belongs-to-leader, acked-all-never-lost]
expect:
  wait-belongs-to-leader: violated
  acked-all-never-lost: holds
refs: [KAFKA-1148]
steps:
  - produce: {to: b1, values: v}
  - elect: b2
  - learn: b2
  - learn: b1
    expect: {role: {b1: follower}, waiting: {b1: v}}
  - produce: {to: b2, values: w}
  - replicate: {follower: b1, rounds: 2}
    expect: {committed: w, acked: w, waiting: {b1: v}}
  - timeout: {value: v, leader: b1}
    expect: {error: REQUEST_TIMED_OUT, waiting: {b1: none}}
