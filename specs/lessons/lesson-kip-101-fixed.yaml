name: lesson-kip-101-fixed
title: "KIP-101: with OffsetsForLeaderEpoch, followers keep the committed record and truncate an uncommitted one"
about: This spec is a fixed sequence of steps, which the KIP-101 lesson walks through.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 2, restart_before_fence: on}
check: [committed-on-leader, never-truncates-committed]
controls:
  without-kip-101: {generation: hw-truncation, violates: never-truncates-committed}
refs: [KIP-101]
steps:
  - produce: {to: b1, values: a, acks: all}
  - fetch: b2
  - respond: b2
  - fetch: b2
    expect: {hw: {b1: 1, b2: 0}, committed: a, acked: a}
  - kill: b2
  - restart: b2
  - learn: b2
  - lookup: b2
    expect: {log: {b2: a}, cache: {b1: "0 0", b2: "0 0"}}
  - produce: {to: b1, values: b, acks: all}
  - fence: b1
  - learn: b2
  - produce: {to: b2, values: c, acks: 1}
    expect: {cache: {b2: "0 0, 1 1"}}
  - unfence: b1
  - learn: b1
    expect: {log: {b1: "a, b", b2: "a, c"}}
  - lookup: b1
    expect: {log: {b1: a}}
