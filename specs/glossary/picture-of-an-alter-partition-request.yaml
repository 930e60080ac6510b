name: picture-of-an-alter-partition-request
title: The leader uses the old ISR until the controller confirms an ISR shrink
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - replicate: b2
  - fetch: b2
  - shrink: b3
    expect: {isr: "1,2,3", known_isr: "1,2,3", pending: shrink, proposal: requested, hw: {b1: 0}}
