name: kafka-13773-fixed
title: "KAFKA-13773: with the fix, log recovery runs after a failed startup and prevents data loss"
about: >-
  This spec runs the same scenario as kafka-13773-broken with the fix from Kafka 3.2.1 and 3.3. With the fix, the
  failed startup writes no clean shutdown file. At the next startup, b2 therefore runs log recovery, which removes the
  corrupt record. b2 fetches the record again before joining the ISR.
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, torn_writes: on, load_error_stops_cleanly: off}
check: [recovered-is-durable, committed-on-leader]
expect:
  recovered-is-durable: holds
  committed-on-leader: holds
refs: [KAFKA-13773]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: m}
  - power-failure: b2
    expect: {log: {b2: torn}}
  - fence: b2
  - load-fails: b2
    expect: {marker: {b2: no}}
  - restart: b2
    expect: {leo: {b2: 0}}
  - learn: [b1, b2]
  - replicate: {follower: b2, rounds: 2}
  - alter-partition:
  - answer:
    expect: {isr: [b1, b2], log: {b2: m}}
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: m}}
