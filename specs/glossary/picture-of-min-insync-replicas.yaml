name: picture-of-min-insync-replicas
title: While the ISR is smaller than min.insync.replicas, acks=all writes fail and the high watermark stops
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, track_acks: with-hw}
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
  - kill: b2
  - fence: b2
  - learn: b1
    expect: {isr: b1, elr: b2, under_min_isr: yes, under_replicated: yes}
  - produce: {values: b}
    expect: {error: NOT_ENOUGH_REPLICAS}
  - produce: {values: c, acks: 1}
    expect: {leo: {b1: 2}, hw: {b1: 1}, sees: a}
