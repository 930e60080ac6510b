name: kafka-851-broken
title: "KAFKA-851: data loss when a follower loses its high watermark checkpoint and truncates to 0"
about: >-
  After a restart, b2 rewrites its high watermark checkpoint file before it knows all its partitions. The new file
  omits the high watermark of a partition that b2 has not learned of yet. The missing high watermark defaults to 0, so
  b2 truncates its whole log while still in the ISR. When b1 is fenced, b2 becomes leader without the committed
  record. What operators see (prerelease 0.8, on every restart): the file replication-offset-checkpoint shrinks, and
  followers copy their logs again from offset 0.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, restart_before_fence: on}
check: [hw-within-controller-isr, committed-on-leader]
expect:
  hw-within-controller-isr: violated
  committed-on-leader: violated
refs: [KAFKA-851]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1, b2: 1}}
  - checkpoint: b2
  - kill: b2
  - restart: b2
  - checkpoint-early: b2
    note: b2 writes the checkpoint file before it learns of this partition.
    expect: {checkpoint: {b2: 0}}
  - learn: b2
    expect: {leo: {b2: 0}, isr: [b1, b2], committed: m}
  - fence: b1
  - learn: b2
    expect: {role: {b2: leader}, leo: {b2: 0}}
