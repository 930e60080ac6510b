name: offline-partition-waits-for-elr
title: Waiting for an eligible leader replica restores an offline partition without data loss
about: >-
  The ISR is empty, and b2 is an eligible leader replica (ELR). The partition comes back online when b2 returns. Check
  the ELR before you enable unclean leader election. The spec offline-partition-unclean-election shows the result of not
  waiting.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, acked-all-never-lost]
refs: [C22, C19, C12]
steps:
  - produce: {values: a}
  - settle
  - fence: b3
    expect: {isr: "1,2", elr: none}
  - learn: b1
  - produce: {values: b}
  - hold: b3
  - settle:
    expect: {acked: "a, b", log: {b3: a}}
  - fence: b2
    expect: {isr: b1, elr: b2}
  - settle
  - kill: b1
  - fence: b1
    expect: {leader: nobody, isr: none, elr: "1,2", last_known: b1}
  - release: b3
  - unfence: b2
    expect: {leader: b2, isr: b2, elr: b1}
  - settle:
    expect: {sees: "a, b", log: {b2: "a, b", b3: "a, b"}}
