name: kafka-18991-broken
title: "KAFKA-18991: data loss when a stale Fetch response truncates a committed record (scripted example)"
about: >-
  Follower b1 fetches from b2 at offset 1, and the response tells b1 to truncate to offset 0. The response is delayed.
  Meanwhile, b1 becomes leader and commits the record at offset 0. Leadership then returns to b2, and b1 finally
  receives the delayed response. Up to Kafka 4.0.0, a follower accepts any response that matches its current fetch
  offset, and b1's offset is still 1. b1 therefore truncates the committed record but stays in the ISR. The record is
  lost when b1 is elected again.
model: kafka
generation: "4.0"
set: {replicas: 2, min_insync_replicas: 1}
check: [never-truncates-committed, hw-within-maximal-isr, committed-on-leader]
expect:
  never-truncates-committed: violated
  hw-within-maximal-isr: violated
  committed-on-leader: violated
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
    expect: {leo: {b1: 0}, isr: "1,2"}
  - fence: b2
  - learn: b1
    expect: {role: {b1: leader}, leo: {b1: 0}}
