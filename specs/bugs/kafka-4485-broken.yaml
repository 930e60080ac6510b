# This script shows five rounds of an endless cycle. After each round, the follower lags as much as before.
name: kafka-4485-broken
title: "KAFKA-4485: under steady small writes, a follower never rejoins the ISR"
about: >-
  The leader is the only ISR member, so each write moves the high watermark to the log end offset. A follower must
  reach the high watermark to join the ISR. However, a new record arrives between any two fetches, so the follower is
  always one record behind. What operators see: a partition with small constant writes stays in UnderReplicatedPartitions,
  although the follower lags by only a few records. The partition recovers when the producer pauses.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, idle_follower_stays_in_isr: on, fetch_response_hw: after,
      caught_up_by_previous_fetch: off}
liveness: [joins-isr]
refs: [R10, KAFKA-4485]
steps:
  - shrink: b2
  - produce: {values: first}
    expect: {isr: b1, hw: {b1: 1}}
  - fetch: b2
  - produce: {values: w1}
  - respond: b2
  - fetch: b2
  - produce: {values: w2}
  - respond: b2
  - fetch: b2
  - produce: {values: w3}
  - respond: b2
  - fetch: b2
  - produce: {values: w4}
  - respond: b2
  - fetch: b2
  - produce: {values: w5}
  - respond: b2
  - fetch: b2
    expect: {isr: b1, known_isr: b1, leo: {b1: 6, b2: 5}, hw: {b1: 6}, caught_up: {b2: no}}
