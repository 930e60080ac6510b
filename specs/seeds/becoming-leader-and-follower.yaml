name: becoming-leader-and-follower
title: A new leader keeps its high watermark; followers fetch from their log end offsets
doc: >-
  A new leader adds its epoch to the leader epoch cache. It does not know a follower's log end offset until that
  follower fetches.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost]
refs: [A47, A48, A04, B12, B14]
steps:
  - produce: {values: a, count: 2}
  - replicate: {follower: [b2, b3], rounds: 1}
  - fetch: [b2, b3]
    expect: {known_leo: {b2: 2, b3: 2}, hw: {b1: 2, b2: 0}, caught_up: {b2: yes, b3: yes}}
  - fence: b1
    expect: {leader: b2, leader_epoch: 1, partition_epoch: 1}
  - learn: b2
    expect: {cache: {b2: "0 0, 1 2"}, epoch_start: {b2: 2}, known_leo: {b1: unknown, b3: unknown}, caught_up: {b1: no, b3: yes}, hw: {b2: 0}, known_isr: "2,3"}
  - learn: b3
    expect: {follows: {b3: b2}, leo: {b3: 2}, in_flight: {b3: none}}
  - fetch: b3
    note: b3 fetches from the new leader, starting at b3's log end offset, although b3's high watermark is 0.
    expect: {known_leo: {b3: 2}, hw: {b2: 2}, in_flight: {b3: no records}}
  - respond: b3
    expect: {hw: {b3: 2}, leo: {b3: 2}}
