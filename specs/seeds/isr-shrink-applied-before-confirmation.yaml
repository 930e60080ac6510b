name: isr-shrink-applied-before-confirmation
title: A leader can commit a record that an ISR member lacks if it shrinks the ISR without the controller's approval
about: >-
  Kafka prevents this with the maximal ISR, which includes a leaving follower until the controller confirms the shrink.
  The spec isr-shrink-unconfirmed finds the same bug by model checking.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, shrink_isr_before_confirmation: on}
check: [hw-within-controller-isr]
expect:
  hw-within-controller-isr: violated
refs: [A32]
steps:
  - produce: {values: a}
  - shrink: b2
    expect: {isr: "1,2", hw: {b1: 1}, leo: {b2: 0}, acked: a}
