name: lesson-kip-497-eager-shrink
title: "KIP-497: a committed record is lost if the leader shrinks the ISR without waiting for the controller"
about: This spec is a fixed sequence of steps, which the KIP-497 lesson walks through. The constant shrink_isr_before_confirmation adds a deliberate bug to the model.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, shrink_isr_before_confirmation: on, shrink_bumps_leader_epoch: off, hw_waits_for_caught_up: off}
check: [committed-on-leader]
expect:
  committed-on-leader: violated
refs: [KIP-497]
steps:
  - produce: {to: b1, values: a, acks: all}
  - shrink: b2
    expect: {isr: "1,2", hw: {b1: 1}}
  - fence: b1
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: none}}
