# This spec is a script because only the final state shows the effect of the fix. An ISR member that loses a
# record in a power failure temporarily violates most invariants, with or without the fix.
name: divergence-after-power-failure-broken
title: "KIP-101: permanent log divergence after a power failure, without leader epochs"
about: >-
  Both replicas go down. One replica loses its last record in a power failure. That replica restarts first, becomes
  leader and writes a different record at the same offset. The other replica restarts and truncates only to its high
  watermark, so it keeps the original record. The logs now differ permanently, and neither broker detects it. What
  operators see: replicas have equal sizes and log end offsets but different records. The kafka-replica-verification
  tool reports the mismatch. Consumers read different records after the next leader change.
model: kafka
generation: hw-truncation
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
    expect: {log: {b1: m2, b2: m3}, hw: {b1: 1, b2: 1}, isr: "1,2", leader: b2}
