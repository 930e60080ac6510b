name: lesson-kip-101
title: "KIP-101: a follower truncates to its high watermark, becomes leader and loses a committed record"
about: This spec is a fixed sequence of steps, which the KIP-101 lesson walks through.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 2, restart_before_fence: on}
check: [committed-on-leader]
expect:
  committed-on-leader: violated
refs: [KIP-101, KAFKA-1211]
steps:
  - produce: {to: b1, values: a, acks: all}
  - fetch: b2
  - respond: b2
    expect: {leo: {b2: 1}, hw: {b1: 0, b2: 0}}
  - fetch: b2
    expect: {hw: {b1: 1, b2: 0}, committed: a, acked: a}
  - kill: b2
  - restart: b2
    expect: {isr: "1,2", leo: {b2: 1}}
  - learn: b2
  - fence: b1
    expect: {leader: b2}
  - learn: b2
    expect: {role: {b2: leader}, log: {b1: a, b2: none}}
