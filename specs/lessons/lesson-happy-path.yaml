name: lesson-happy-path
title: "A committed record survives a leader failover"
about: This spec is a fixed sequence of steps, which the introductory lesson walks through.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-on-leader]
controls:
  without-elr: {generation: kip-903, violates: script}
steps:
  - produce: {to: b1, values: a, acks: all}
    expect: {leo: {b1: 1, b2: 0, b3: 0}, hw: {b1: 0}}
  - fetch: b2
  - respond: b2
    expect: {leo: {b2: 1}, hw: {b1: 0}}
  - fetch: b3
  - respond: b3
    expect: {leo: {b3: 1}, hw: {b1: 0}}
  - fetch: b2
    expect: {hw: {b1: 0}}
  - fetch: b3
    expect: {hw: {b1: 1, b2: 0, b3: 0}, acked: a}
  - fence: b3
    expect: {isr: "1,2"}
  - fence: b1
    expect: {leader: b2, leader_epoch: 1, isr: b2, elr: b1}
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: a}}
