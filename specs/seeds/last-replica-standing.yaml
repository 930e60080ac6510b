name: last-replica-standing
title: "KIP-966: without eligible leader replicas, a power failure on the last ISR member causes data loss"
about: >-
  All three replicas have a committed record, and min.insync.replicas is 2. b2 and b3 leave the ISR but keep the record.
  b1 loses the record in a power failure and is re-elected because it is the only ISR member. b2 and b3 then truncate
  the last copies of the record.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, committed-somewhere]
expect:
  committed-never-lost: violated
  committed-somewhere: violated
refs: [B23, B24, KIP-966]
steps:
  - produce: {values: m}
  - settle:
    expect: {committed: m, log: {b1: m, b2: m, b3: m}}
  - fence: b2
    expect: {isr: "1,3", elr: none}
  - fence: b3
    expect: {isr: b1}
  - learn: b1
  - power-failure: b1
    expect: {leo: {b1: 0, b2: 1, b3: 1}}
  - fence: b1
    expect: {leader: nobody, isr: b1}
  - restart: b1
    expect: {leader: b1, isr: b1}
  - learn: b1
    expect: {role: {b1: leader}, leo: {b1: 0}}
  - unfence: b2
  - unfence: b3
  - settle:
    expect: {log: {b1: none, b2: none, b3: none}, committed: m}
