name: elected-by-the-longest-log
title: KIP-966 proposes electing the replica with the longest log when no replica is known to have every committed record
about: >-
  KIP-966 describes this recovery, but the modeled releases do not implement it. With the balanced strategy, the
  controller waits for all replicas that were last known to be eligible to lead. The aggressive strategy elects the
  available replica with the longest log.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, recovery: balanced}
refs: [B29]
steps:
  - produce: {values: a}
  - settle
  - kill: b2
  - fence: b2
  - settle
  - kill: b3
  - fence: b3
    expect: {isr: b1, elr: b3}
  - settle
  - produce: {values: b, acks: 1}
    expect: {log: {b1: "a, b", b3: a}, hw: {b1: 1}}
  - kill: b1
  - fence: b1
    expect: {leader: nobody, isr: none, elr: "1,3"}
  - restart: b3
    expect: {leader: nobody, elr: b1, last_known: b3}
  - restart: b1
    note: All last known eligible leader replicas are back, so the controller elects the one with the longest log.
    expect: {leader: b1, isr: b1, elr: none, last_known: none}
