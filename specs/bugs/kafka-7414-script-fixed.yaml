name: kafka-7414-script-fixed
title: "KAFKA-7414: a restarted follower truncates the record that its leader lost (scripted example)"
about: >-
  Leader b1 has lost a record in a power failure. With the fix, follower b2 truncates to b1's log end offset and
  keeps running. What operators see: the follower logs a truncation and does not halt.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, out_of_range: truncate}
check: [nobody-halts]
expect:
  nobody-halts: holds
refs: [R36, KAFKA-7414, KAFKA-3410]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1, b2: 1}}
  - kill: b2
  - fence: b2
  - power-failure: b1
    note: b1 loses the record, which was only in its page cache.
  - fence: b1
  - restart: b1
    expect: {leader: b1}
  - learn: b1
  - restart: b2
  - learn: b2
  - lookup: b2
    expect: {leo: {b1: 0, b2: 1}}
  - fetch: b2
  - respond: b2
    expect: {role: {b2: follower}, leo: {b1: 0, b2: 0}}
