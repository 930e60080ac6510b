# The script version of r36-kafka-7414-power-broken, following the report in KAFKA-3410.
name: r36-kafka-7414-schedule-broken
title: "KAFKA-7414: a restarted follower halts after its leader's power failure (scripted example)"
about: >-
  Broker b2 crashes with a complete log. Broker b1 loses power and becomes leader again with an empty log. After
  restarting, b2 halts at its first fetch. What operators see: a broker that has just started logs "Halting because
  log truncation is not allowed" and stops.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, out_of_range: halt}
check: [nobody-halts]
expect:
  nobody-halts: violated
refs: [R36, KAFKA-7414, KAFKA-3410]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1, b2: 1}}
  - kill: b2
  - fence: b2
  - crash: b1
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
    expect: {role: {b2: down}}
