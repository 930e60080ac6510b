name: picture-of-fencing
title: The controller fences a broker whose session expires and removes it from the ISR
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
clock: {lag: 30s, session: 9s}
steps:
  - produce: {values: a}
  - advance: 1s
  - freeze: b3
  - await: {fenced: b3, within: 30s}
    expect: {elapsed: 9s, isr: "1,2", leader: b1, partition_epoch: 1, actions: Fence b3}
