name: kafka-2143-fixed
title: "KAFKA-2143: with the fix, a follower that was briefly ahead of the leader keeps its log"
about: >-
  This spec runs the same scenario as kafka-2143-broken with the fix from Kafka 0.9.0.1. With the fix, b1 sees that
  its fetch offset is within b2's log. b1 keeps its log and continues fetching from offset 3. The two logs still hold
  different records below offset 3. Kafka could not detect such divergence before KIP-101.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, unclean_elections: 1, out_of_range: truncate, out_of_range_list_offsets: in-steps,
      out_of_range_empties_log: off}
check: [full-truncation-needed]
expect:
  full-truncation-needed: holds
refs: [KAFKA-2143]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a}
  - fence: b2
  - learn: b1
  - lag-out: b2
  - produce: {to: b1, values: [b, c]}
    expect: {committed: "a, b, c", isr: b1}
  - fence: b1
  - unfence: b2
    note: b2 becomes leader through an unclean leader election.
  - learn: b2
  - learn: b1
    expect: {role: {b2: leader}, leo: {b1: 3, b2: 1}, hw: {b1: 3}}
  - fetch: b1
    expect: {in_flight: {b1: out of range}}
  - produce: {to: b2, values: [x, y, z], acks: 1}
    expect: {leo: {b2: 4}}
  - respond: b1
    expect: {refused: must first request}
  - ask-latest: b1
    note: b2's log end offset has reached 4 by now.
    expect: {leo: {b1: 3}, in_flight: {b1: "asks where the leader's log begins"}}
  - ask-earliest: b1
    expect: {leo: {b1: 3}, in_flight: {b1: none}}
  - replicate: b1
    expect: {log: {b1: "a, b, c, z", b2: "a, x, y, z"}}
