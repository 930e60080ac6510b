name: kafka-2477-fixed
title: "KAFKA-2477: with the fix, a fetch stops at the leader's log end offset"
about: >-
  This spec runs the same scenario as kafka-2477-broken with the fix from Kafka 0.9.0.0. With the fix, a fetch stops
  at the leader's log end offset, so the follower's next fetch offset stays in range.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, out_of_range_list_offsets: in-steps, out_of_range_empties_log: on}
check: [full-truncation-needed, hw-within-controller-isr]
expect:
  full-truncation-needed: holds
  hw-within-controller-isr: holds
refs: [KAFKA-2477, KAFKA-2143]
steps:
  - produce: {to: b1, values: a}
    expect: {leo: {b1: 1}}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a, hw: {b1: 1, b2: 1}}
  - fetch: b2
    expect: {in_flight: {b2: no records}}
  - produce: {to: b1, values: b}
  - respond: b2
    expect: {leo: {b1: 2, b2: 1}}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: "a, b", leo: {b2: 2}}
