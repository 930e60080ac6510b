name: small-writes-shrink-the-isr
title: "KAFKA-4485: a follower that is always one record behind is removed from the ISR"
about: >-
  This script repeats small-writes-keep-a-follower-in-sync with the behavior before Kafka 0.10.2. A follower counts as
  caught up only when it reaches the leader's current log end offset.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, caught_up_by_previous_fetch: off}
clock: {lag: 5s, check: 2500ms, session: 60s}
check: [committed-never-lost]
refs: [A18, KAFKA-4485]
steps:
  - hold: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 0}, leo: {b1: 1}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 1}, leo: {b1: 2}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 2}, leo: {b1: 3}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 3}, leo: {b1: 4}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 4}, leo: {b1: 5}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 5}, leo: {b1: 6}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 6}, leo: {b1: 7}}
  - respond: b2
  - advance: 2s
  - produce: {values: r, acks: 1}
  - fetch: b2
    expect: {known_leo: {b2: 7}, leo: {b1: 8}}
  - respond: b2
  - advance: 2s
    expect: {isr: b1}
