name: leader-epochs-repair-divergence
title: "KIP-101: after a power failure, the logs match again, but the lost record stays lost"
about: >-
  This script repeats different-records-at-one-offset with KIP-101. b2 truncates its diverging record, so the logs match
  again. The invariant is still violated because two different records were committed at offset 0.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-stable]
expect:
  committed-stable: violated
refs: [B10, B11, KIP-101]
steps:
  - produce: {values: old}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1, b2: 1}}
  - kill: b2
  - fence: b2
    expect: {isr: b1}
  - power-failure: b1
    expect: {leo: {b1: 0}}
  - fence: b1
    expect: {leader: nobody, isr: b1}
  - restart: b1
    expect: {leader: b1}
  - learn: b1
  - produce: {to: b1, values: new}
    expect: {offsets: 0, hw: {b1: 1}}
  - restart: b2
  - learn: b2
    expect: {truncating: {b2: yes}}
  - lookup: b2
    expect: {leo: {b2: 0}}
  - settle:
    expect: {log: {b1: new, b2: new}}
