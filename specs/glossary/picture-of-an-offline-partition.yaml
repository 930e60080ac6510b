name: picture-of-an-offline-partition
title: A partition goes offline when its last ISR member fails
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
  - kill: b2
  - fence: b2
  - kill: b1
  - fence: b1
    expect: {leader: nobody, isr: none, under_replicated: yes}
