name: picture-of-the-isr
title: The high watermark advances after an ISR shrink removes a slow follower
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - replicate: b2
  - fetch: b2
    expect: {hw: {b1: 0}}
  - shrink: b3
  - alter-partition
  - answer:
    expect: {isr: "1,2", known_isr: "1,2", hw: {b1: 1}, leo: {b3: 0}, partition_epoch: 1, leader_epoch: 0}
