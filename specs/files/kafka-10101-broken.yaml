name: kafka-10101-broken
title: "KAFKA-10101: data loss when log recovery marks unflushed records as flushed"
about: >-
  The recovery point is the offset below which a broker assumes that its log is safely on disk. After a process crash,
  b2 moves its recovery point past a record that it has not flushed. A power failure then corrupts that record. The
  next log recovery does not check the record because it is below the recovery point. b2 appears caught up, joins the
  ISR and becomes leader with the corrupt record. What operators see (up to 2.7): a broker crashes and soon afterward
  loses power. The broker rejoins the ISR, but returns CORRUPT_MESSAGE once it becomes leader.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, torn_writes: on}
check: [recovered-is-durable, committed-on-leader]
expect:
  recovered-is-durable: violated
  committed-on-leader: violated
refs: [KAFKA-10101]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: m}
  - kill: b2
  - fence: b2
  - restart: b2
    note: b2 finds no clean shutdown file and runs log recovery, but does not flush the log.
    expect: {log: {b2: m}, flushed: {b2: 0}, recovery_point: {b2: 1}}
  - learn: b2
  - power-failure: b2
    expect: {log: {b2: torn}}
  - fence: b2
  - restart: b2
    note: Log recovery starts at offset 1 and skips the corrupt record at offset 0.
    expect: {log: {b2: torn}}
  - learn: [b1, b2]
  - lookup: b2
  - fetch: b2
    expect: {isr: [b1, b2]}
  - respond: b2
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: torn}, committed: m}
