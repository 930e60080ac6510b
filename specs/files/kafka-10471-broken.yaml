name: kafka-10471-broken
title: "KAFKA-10471: a power failure during log loading is mistaken for a clean shutdown"
about: >-
  b2 shuts down cleanly and then loses power while loading its logs at the next startup. The clean shutdown file still
  exists because the broker deletes it only after loading. At the following startup, b2 finds the file and skips log
  recovery, so it uses a time index that the power failure corrupted. What operators see (up to 2.7): no log recovery runs
  after a crash. The corrupt time index reports timestamp 0 for a segment, so retention treats the segment as expired
  and deletes it.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1}
check: [recovered-is-durable]
expect:
  recovered-is-durable: violated
refs: [KAFKA-10471]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
  - shut-down: b2
  - stop: b2
    expect: {marker: {b2: yes}, flushed: {b2: 1}}
  - loading-crash: b2
    expect: {marker: {b2: yes}, index_torn: {b2: yes}}
  - restart: b2
    expect: {index_torn: {b2: yes}}
