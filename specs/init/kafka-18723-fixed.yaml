name: kafka-18723-fixed
title: "KAFKA-18723: with the fix, a follower skips a fetched record that is stamped with a future leader epoch"
about: >-
  This spec runs the same scenario as kafka-18723-broken with the fix from Kafka 4.1. b2 skips the invalid record and
  later copies the record that b3 appends in epoch 2.
model: kafka
generation: "4.1"
set: {replicas: 3, min_insync_replicas: 1, fetch_response_hw: after}
init:
  leader_epoch: 1
  log: {b1: "a, x", b2: a, b3: a}
  epochs: {b1: "0, 2"}
  hw: {b1: 1, b2: 1, b3: 1}
  although: records-ahead
check: [log-matching-below-hw, committed-on-leader]
expect:
  log-matching-below-hw: holds
  committed-on-leader: holds
refs: [KAFKA-18723]
steps:
  - look:
    expect: {committed: a, cache: {b1: "0 0, 1 2"}}
  - fetch: b2
    expect: {in_flight: {b2: x}}
  - respond: b2
    expect: {log: {b2: "a"}, cache: {b2: "0 0"}}
  - elect: b3
  - learn: b3
    expect: {leader_epoch: 2, cache: {b3: "0 0, 2 1"}}
  - produce: {to: b3, values: y}
  - settle:
    expect: {log: {b1: "a, y", b2: "a, y", b3: "a, y"}, hw: {b1: 2, b2: 2, b3: 2}}
  - elect: b2
  - learn: b2
    expect: {leader: b2, committed: "a, y"}
