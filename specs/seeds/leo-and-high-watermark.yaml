name: leo-and-high-watermark
title: Followers read up to the log end offset; consumers read up to the high watermark
doc: >-
  A record is committed when the high watermark passes it. This is unrelated to the offsets that consumer groups commit.
about: >-
  The log end offset and the high watermark are both exclusive: with high watermark 10, the last visible offset is 9. A
  follower acknowledges records only through the offset of its next Fetch request. Followers learn the high watermark
  from Fetch responses.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, fetch_records: 10}
check: [committed-never-lost, follower-hw-within-log, hw-within-isr]
refs: [A01, A02, A13, A14, A15, A16, A44, B01, B02, C01, C05]
steps:
  - look:
    expect: {leader: b1, isr: "1,2,3", elr: none, last_known: none, leader_epoch: 0, partition_epoch: 0}
  - produce: {values: a, count: 8}
    expect: {offsets: "0..7", leo: {b1: 8}, hw: {b1: 0}, sees: none}
  - replicate: [b2, b3]
    expect: {leo: {b2: 8, b3: 8}, known_leo: {b2: 0, b3: 0}, hw: {b1: 0}}
  - produce: {values: b, count: 2}
  - fetch: [b2, b3]
    note: A fetch from offset 8 tells the leader that the follower has every record below offset 8.
    expect: {known_leo: {b2: 8, b3: 8}, hw: {b1: 8, b2: 0, b3: 0}, sees: a-1..a-8, in_flight: {b3: "b-1, b-2"}, answered_hw: {b2: 0, b3: 8}, acked: a-1..a-8}
  - respond: b3
    expect: {leo: {b3: 10}, hw: {b3: 8}}
    note: b3's high watermark is the minimum of the leader's high watermark (8) and b3's log end offset (10).
  - respond: b2
    expect: {leo: {b2: 10}, hw: {b2: 0}}
  - replicate: [b2, b3]
    expect: {leo: {b1: 10}, hw: {b1: 10}, sees: "a-1..a-8, b-1, b-2", consumed: none}
  - read: b1
    expect: {consumed: "a-1..a-8, b-1, b-2"}
