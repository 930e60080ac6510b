name: kafka-18723-broken
title: "KAFKA-18723: log divergence and data loss when a follower copies a record stamped with a future leader epoch"
about: >-
  b1 is leader in epoch 1, but its log has a record marked epoch 2, for example from a restored directory or a corrupt
  batch. b2 copies that record. b3 becomes leader in epoch 2 and appends a different record at the same offset. b2's
  last epoch and log end offset match b3's, so b2 never detects the divergence.
model: kafka
generation: "4.0"
set: {replicas: 3, min_insync_replicas: 1, fetch_response_hw: after}
init:
  leader_epoch: 1
  log: {b1: "a, x", b2: a, b3: a}
  epochs: {b1: "0, 2"}
  hw: {b1: 1, b2: 1, b3: 1}
  although: records-ahead
check: [log-matching-below-hw, committed-on-leader]
expect:
  log-matching-below-hw: {violated: 20}
  committed-on-leader: {violated: 22}
refs: [KAFKA-18723]
steps:
  - look:
    expect: {committed: a, cache: {b1: "0 0, 1 2"}}
  - fetch: b2
    expect: {in_flight: {b2: x}}
  - respond: b2
    expect: {log: {b2: "a, x"}, cache: {b2: "0 0, 2 1"}}
  - elect: b3
  - learn: b3
    expect: {leader_epoch: 2, cache: {b3: "0 0, 2 1"}}
  - produce: {to: b3, values: y}
  - settle:
    expect: {log: {b1: "a, y", b2: "a, x", b3: "a, y"}, hw: {b1: 2, b2: 2, b3: 2}}
  - elect: b2
  - learn: b2
    expect: {leader: b2, committed: "a, y"}
