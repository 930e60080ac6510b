name: joining-follower-fetch-commits
title: During ISR expansion, the joining follower's fetch commits and acknowledges a record
about: >-
  On each fetch, the leader first checks whether the follower can join the ISR. The leader then updates the high
  watermark, counting the joining follower. Finally, the leader completes waiting Produce requests.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-never-lost, hw-within-isr, isr-within-maximal]
refs: [A19, A22, A31, A29]
steps:
  - replicate: b2
    expect: {caught_up: {b2: yes}}
  - fence: b2
  - unfence: b2
  - learn: b1
    expect: {known_isr: b1}
  - produce: {values: r}
    expect: {hw: {b1: 0}, waiting: r}
    note: b2 is outside the ISR but was recently caught up, so the high watermark waits for b2.
  - replicate: b2
    expect: {pending: expand, hw: {b1: 0}}
  - fetch: b2
    expect: {actions: Fetch b2, pending: expand, maximal_isr: "1,2", known_isr: b1, isr: b1, hw: {b1: 1}, acked: r}
  - send-expand: b1
    expect: {refused: not enabled}
    note: The leader cannot start a second ISR change while one is pending.
  - alter-partition
  - answer
  - look:
    expect: {known_isr: "1,2", pending: none, partition_epoch: 2}
