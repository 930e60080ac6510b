name: lesson-kip-497
title: "KIP-497: while an ISR change is pending, the high watermark waits for both the old and the new ISR"
about: This spec is a fixed sequence of steps, which the KIP-497 lesson walks through.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, shrink_bumps_leader_epoch: off, hw_waits_for_caught_up: off}
check: [committed-on-leader]
controls:
  eager-shrink: {set: {shrink_isr_before_confirmation: on}, violates: script}
refs: [KIP-497]
steps:
  - produce: {to: b1, values: a, acks: all}
  - shrink: b2
    expect: {pending: shrink, maximal_isr: "1,2", hw: {b1: 0}}
  - alter-partition:
    expect: {isr: b1, known_isr: "1,2", hw: {b1: 0}}
  - answer:
    expect: {pending: none, hw: {b1: 1}}
  - fetch: b2
  - respond: b2
  - fetch: b2
    expect: {pending: expand, isr: b1, maximal_isr: "1,2"}
  - produce: {to: b1, values: b, acks: all}
    expect: {hw: {b1: 1}}
  - alter-partition:
    expect: {isr: "1,2", known_isr: b1, committed: a, log: {b2: a}}
  - fence: b1
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: a}}
