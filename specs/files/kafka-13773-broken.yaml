name: kafka-13773-broken
title: "KAFKA-13773: data loss when a failed startup writes a clean shutdown file"
about: >-
  A power failure corrupts a record on b2. The next startup fails because the disk is full, but b2 still writes a
  clean shutdown file. b2 later starts without log recovery, joins the ISR and becomes leader with the corrupt record.
  What operators see (2.8 to 3.2.0): the broker logs "Error while loading log dir", restarts without "Recovering
  unflushed segment", and then returns CORRUPT_MESSAGE.
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, torn_writes: on}
check: [recovered-is-durable, committed-on-leader]
expect:
  recovered-is-durable: violated
  committed-on-leader: violated
refs: [KAFKA-13773]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: m}
  - power-failure: b2
    expect: {log: {b2: torn}, marker: {b2: no}}
  - fence: b2
  - load-fails: b2
    expect: {marker: {b2: yes}}
  - restart: b2
    note: b2 finds the clean shutdown file and skips log recovery.
    expect: {log: {b2: torn}}
  - learn: [b1, b2]
  - fetch: b2
  - alter-partition:
  - answer:
    expect: {isr: [b1, b2]}
  - respond: b2
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: torn}, committed: m}
