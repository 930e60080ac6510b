name: isr-shrink-adds-two-followers-to-elr
title: "KIP-966: two followers that leave the ISR in the same ISR shrink both become eligible leader replicas"
about: >-
  The leader removes all lagging followers in one AlterPartition request, so both become eligible leader
  replicas (ELR). With two separate requests, the first follower would not be eligible, because the ISR would
  still meet min.insync.replicas.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, elr-well-formed, elr-complete]
refs: [KIP-497, KIP-966]
steps:
  - produce: {to: b1, values: m, acks: 1}
  - shrink: [b2, b3]
  - alter-partition:
    expect: {isr: b1, elr: "2,3", partition_epoch: 1}
  - answer:
    expect: {known_isr: b1, hw: {b1: 0}}
