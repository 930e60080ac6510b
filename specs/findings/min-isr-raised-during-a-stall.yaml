# The steps of brokers/cluster/testdata/min-isr-raised.driver; see docs/findings.md.
name: min-isr-raised-during-a-stall
title: Data loss when one metadata update both shrinks the ISR and raises min.insync.replicas
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 1}
check: [acked-all-never-lost]
expect: {acked-all-never-lost: violated}
steps:
  - fence: b3
  - learn: b1
  - produce: {to: b1, values: a}
  - min-isr: 2
  - fence: b2
    expect: {isr: b1, elr: b2}
  - learn: b1
    note: The leader applies the ISR before the new min ISR.
    expect: {acked: a}
  - shut-down: b1
  - unfence: b2
  - learn: b2
    expect: {leader: b2, leo: {b2: 0}}
