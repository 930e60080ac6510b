# The steps of brokers/cluster/testdata/min-isr-outage-remedy.driver; see docs/findings.md.
name: min-isr-outage-remedy
title: Electing the last leader ends the outage that a change of min.insync.replicas caused, and keeps every record
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2}
check: [acked-all-never-lost]
expect: {acked-all-never-lost: holds}
steps:
  - reassign: {to: [b3, b1, b2]}
  - settle
  - produce: {values: first}
  - settle
  - shut-down b3
  - stop b3
  - produce: {values: second}
  - settle:
    expect: {acked: [first, second]}
  - shut-down b2
  - stop b2
  - shut-down b1
  - stop b1:
    expect: {leader: none, isr: [], elr: [b1, b2], last_known: [b1]}
  - min-isr 1:
    expect: {elr: [], last_known: []}
  - restart b1
  - restart b2
  - restart b3
  - settle:
    note: Every broker is back, but the partition stays offline.
    expect: {leader: none, fenced: [], leo: {b1: 2, b2: 2, b3: 1}}
  - reassign: {to: [b1, b2, b3]}
    note: Without this step, the election chooses b3, which lacks the second record.
  - elect-unclean
  - settle:
    expect: {leader: b1, isr: [b1, b2, b3], log: {b3: [first, second]}}
