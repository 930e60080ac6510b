name: divergence-after-power-failure-fixed
title: "KIP-101: logs converge after a power failure, although the unflushed record is lost"
about: >-
  With KIP-101, leader epochs reveal that the two records differ. The follower truncates the original record, so the
  logs match again. KIP-101 does not prevent the loss of the original record. With min.insync.replicas=1, the ISR can
  shrink to one broker, and that broker is re-elected even if a power failure has destroyed some of its records. What
  operators see: the broker that restarted last logs a truncation below its high watermark.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1}
refs: [R02, KIP-101]
check: none
steps:
  - produce: {to: b1, values: m2}
  - replicate: {follower: b2, rounds: 2}
    expect: {leo: {b1: 1, b2: 1}, hw: {b1: 1, b2: 1}, committed: m2}
  - power-failure: b2
    note: The broker loses its page cache, including record m2.
  - kill: b1
  - fence: b1
  - fence: b2
    expect: {leader: none, isr: b2}
  - restart: b2
  - learn: b2
  - produce: {to: b2, values: m3}
    expect: {log: {b1: m2, b2: m3}, hw: {b1: 1, b2: 1}}
  - restart: b1
  - settle:
    expect: {log: {b1: m3, b2: m3}, hw: {b1: 1, b2: 1}, isr: "1,2", leader: b2}
