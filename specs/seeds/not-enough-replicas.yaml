name: not-enough-replicas
title: While the ISR is smaller than min.insync.replicas, acks=all writes fail and consumers cannot see new acks=1 records
doc: >-
  Since Kafka 3.7, the high watermark stops while the ISR is below min.insync.replicas, with or without ELR. Producers
  retry NOT_ENOUGH_REPLICAS until delivery.timeout.ms expires (two minutes by default).
about: >-
  The partition has three replicas and min.insync.replicas=3. After one broker stops, the leader rejects acks=all writes
  before appending them, and the high watermark stops advancing. Lowering min.insync.replicas clears the eligible leader
  replicas (ELR) and allows acks=all again. The high watermark advances only after the next write.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 3}
check: [committed-never-lost, append-needs-min-isr, hw-needs-min-isr, elr-well-formed]
refs: [A45, A42, A23, C18, B31, KIP-966, KAFKA-15583]
steps:
  - look:
    expect: {leader: b1, isr: "1,2,3", elr: none, last_known: none, min_isr: 3}
  - produce: {to: b1, values: all-0, acks: all}
    expect: {offsets: 0}
  - produce: {to: b1, values: one-1, acks: 1}
    expect: {offsets: 1, acked_by_leader: one-1}
  - settle
  - look:
    expect: {hw: {b1: 2}, acked: all-0}
  - shut-down: b3
    expect: {isr: "1,2", elr: b3, last_known: none, leader: b1, leader_epoch: 0}
  - stop: b3
  - settle:
    expect: {known_isr: "1,2", under_min_isr: yes, under_replicated: yes}
  - produce: {values: refused, acks: all}
    expect: {error: NOT_ENOUGH_REPLICAS, offsets: none, leo: {b1: 2}, log: {b1: "all-0, one-1"}}
  - produce: {values: one-2, acks: 1}
    expect: {error: none, offsets: 2}
  - settle:
    expect: {leo: {b1: 3, b2: 3}, hw: {b1: 2}, sees: "all-0, one-1"}
  - min-isr: 2
    expect: {elr: none, min_isr: 2}
  - settle:
    expect: {hw: {b1: 2}, sees: "all-0, one-1"}
  - produce: {values: all-3, acks: all}
    expect: {offsets: 3, hw: {b1: 3}}
  - settle:
    expect: {hw: {b1: 4}, sees: "all-0, one-1, one-2, all-3"}
  - produce: {values: one-4, acks: 1}
    expect: {offsets: 4}
  - settle:
    expect: {log: {b1: "all-0, one-1, one-2, all-3, one-4"}, hw: {b1: 5}, acked: "all-0, all-3", acked_by_leader: "one-1, one-2, one-4"}
