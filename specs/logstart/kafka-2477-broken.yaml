name: kafka-2477-broken
title: "KAFKA-2477: a follower reads past the leader's log end offset and then deletes its own log"
about: >-
  Leader b1 has written a record to the segment file, but has not yet advanced its log end offset. Follower b2 fetches
  the record at that moment. b2 is now ahead of the leader's log end offset, so its next fetch is out of range. A
  second bug in the same releases (KAFKA-2143) then makes b2 delete its entire log while still in the ISR. What
  operators see (0.8.2): a follower with no lag occasionally logs "Replica ... out of range" and makes a full copy of
  the partition.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, reads_beyond_end: on, out_of_range_list_offsets: in-steps, out_of_range_empties_log: on}
check: [full-truncation-needed, hw-within-controller-isr]
expect:
  full-truncation-needed: violated
  hw-within-controller-isr: violated
refs: [KAFKA-2477, KAFKA-2143]
steps:
  - produce: {to: b1, values: a}
    expect: {leo: {b1: 0}}
  - end-moves: b1
    expect: {leo: {b1: 1}}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a, hw: {b1: 1, b2: 1}}
  - produce: {to: b1, values: b}
  - fetch: b2
    expect: {in_flight: {b2: b}, leo: {b1: 1}}
  - respond: b2
    expect: {leo: {b1: 1, b2: 2}}
  - fetch: b2
    expect: {in_flight: {b2: out of range}}
  - end-moves: b1
    expect: {leo: {b1: 2}}
  - ask-latest: b2
    expect: {in_flight: {b2: "asks where the leader's log begins"}}
  - ask-earliest: b2
    expect: {leo: {b2: 0}, isr: "b1, b2", committed: a}
