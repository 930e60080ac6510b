name: concurrent-alter-partition-requests
title: "KIP-497: when the old and new leaders both send AlterPartition, the controller rejects the old leader's request"
about: >-
  Each broker can have one AlterPartition request in flight. Leader b1 requests an ISR shrink, and then its
  session expires. The new leader b2 requests that b1 be added back. In either order, the controller rejects
  b1's request for its stale leader epoch.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, stale-proposal-rejected, pending-change-under-way]
refs: [KIP-497]
steps:
  - produce: {to: b1, values: m, count: 1}
  - shrink: b2
  - fence: b1
  - unfence: b1
  - learn: [b2, b3]
  - learn: b1
    expect: {leader: b2, leader_epoch: 1, proposal: requested}
  - fetch: b1
    note: b1 has a record that b2 lacks, so b2 tells b1 to truncate.
  - respond: b1
  - fetch: b1
    expect: {known_leo: {b1: 0}, pending: {b2: expand}}
  - alter-partition: b2
    expect: {isr: "1,2,3", verdict: accepted}
  - alter-partition: b1
    note: This request carries the old leader epoch 0.
    expect: {isr: "1,2,3"}
  - answer: b1
  - answer: b2
    expect: {pending: {b2: none}, proposal: none}
