name: commit-takes-two-fetches
title: The leader commits a record after two fetches from every follower
about: >-
  All replicas have ten records, and the leader appends ten more. Each follower's first fetch copies the records, and
  its second fetch confirms them. The last follower to confirm receives the new high watermark in that response. The
  other follower needs one more fetch to learn the high watermark.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, fetch_records: 20}
check: [committed-never-lost, hw-within-isr]
refs: [A20, B05, B06, C02, C03, D01]
steps:
  - produce: {values: old, count: 10}
  - settle:
    expect: {hw: {b1: 10, b2: 10, b3: 10}}
  - produce: {values: new, count: 10}
    expect: {leo: {b1: 20, b2: 10, b3: 10}, hw: {b1: 10}}
  - fetch: b2
    expect: {known_leo: {b2: 10}, in_flight: {b2: new-1..new-10}, answered_hw: {b2: 10}}
  - respond: b2
    expect: {leo: {b2: 20}, hw: {b2: 10}}
  - replicate: b3
    expect: {leo: {b3: 20}, hw: {b3: 10, b1: 10}, acked: old-1..old-10}
  - fetch: b2
    expect: {known_leo: {b2: 20}, hw: {b1: 10}, in_flight: {b2: no records}, answered_hw: {b2: 10}}
  - fetch: b3
    note: b3 is the last follower to confirm the records, so the leader commits and acknowledges them.
    expect: {hw: {b1: 20, b2: 10, b3: 10}, answered_hw: {b3: 20}, acked: "old-1..old-10, new-1..new-10"}
  - respond: b3
    expect: {hw: {b3: 20}}
  - respond: b2
    expect: {hw: {b2: 10}}
  - replicate: b2
    expect: {hw: {b2: 20}}
