name: kafka-2143-broken
title: "KAFKA-2143: a follower that was briefly ahead of the leader deletes its entire log"
about: >-
  After an unclean leader election, leader b2 has one record and follower b1 has three. b1's fetch fails with an
  out-of-range error, so b1 asks for the leader's log end offset. Before responding, b2 appends three more records,
  which makes its log longer than b1's. b1 sees that it is not ahead of the leader, and wrongly concludes that it must
  be behind the leader's log start offset. b1 therefore deletes its entire log and starts over. What operators see (0.8.2
  and 0.9.0.0): the follower logs "Replica ... is out of range ... reset to offset 0" and copies the whole partition
  again.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, unclean_elections: 1, out_of_range: truncate, out_of_range_list_offsets: in-steps,
      out_of_range_empties_log: on}
check: [full-truncation-needed]
expect:
  full-truncation-needed: violated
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
    expect: {leo: {b1: 0}, log_start: {b1: 0}}
