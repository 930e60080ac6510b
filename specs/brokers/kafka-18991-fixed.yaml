name: kafka-18991-fixed
title: "KAFKA-18991: the record survives when the follower discards a stale Fetch response (scripted example)"
about: >-
  Since 3.9.1, 4.0.1 and 4.1, a follower discards a Fetch response if the leader epoch has changed since it sent the
  request.
model: kafka
generation: "4.0"
set: {replicas: 2, min_insync_replicas: 1, drop_stale_fetches: on}
check: [never-truncates-committed, hw-within-maximal-isr, committed-on-leader]
expect:
  never-truncates-committed: holds
  hw-within-maximal-isr: holds
  committed-on-leader: holds
refs: [KAFKA-18991]
steps:
  - produce: {to: b1, values: m}
  - elect: b2
  - learn: b2
  - learn: b1
  - fetch: b1
    expect: {in_flight: {b1: "diverging: epoch 0 ends at 0"}}
  - elect: b1
  - learn: b1
    note: The Fetch response is still in flight.
  - learn: b2
  - replicate: {follower: b2, rounds: 4}
    expect: {committed: m, hw: {b1: 1}}
  - elect: b2
  - learn: b2
  - learn: b1
    note: b1 has the same leader and fetch offset as when it sent the request.
  - respond: b1
    expect: {refused: is in flight to b1, leo: {b1: 1}}
  - settle:
    expect: {committed: m, leo: {b1: 1, b2: 1}}
