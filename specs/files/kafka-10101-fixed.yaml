name: kafka-10101-fixed
title: "KAFKA-10101: with the fix, log recovery finds the corrupt record and prevents data loss"
about: >-
  This spec runs the same scenario as kafka-10101-broken with the fix from Kafka 2.8. With the fix, the recovery point
  advances only on a flush. After the power failure, log recovery therefore removes the corrupt record. b2 fetches an
  intact copy before joining the ISR.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, torn_writes: on, recovery_point_at_end_after_recovery: off}
check: [recovered-is-durable, committed-on-leader]
expect:
  recovered-is-durable: holds
  committed-on-leader: holds
refs: [KAFKA-10101]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: m}
  - kill: b2
  - fence: b2
  - restart: b2
    expect: {log: {b2: m}, flushed: {b2: 0}}
  - learn: b2
  - power-failure: b2
    expect: {log: {b2: torn}}
  - fence: b2
  - restart: b2
    expect: {leo: {b2: 0}}
  - learn: [b1, b2]
  - replicate: {follower: b2, rounds: 2}
    expect: {isr: [b1, b2], log: {b2: m}}
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: m}}
