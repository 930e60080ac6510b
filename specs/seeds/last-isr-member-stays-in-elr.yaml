name: last-isr-member-stays-in-elr
title: "KIP-966: eligible leader replicas (ELR) prevent data loss when the last ISR member loses power"
doc: >-
  ELR members have every committed record, so electing one is a clean election. ELR requires Kafka 4.0 or later with
  eligible.leader.replicas.version=1.
about: >-
  This script repeats last-replica-standing with ELR enabled. b3 enters the ELR because its removal takes the ISR below
  min.insync.replicas, which stops the high watermark. b2 does not enter the ELR because the high watermark could still
  advance after b2 left the ISR.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, track_restarts: on}
check: [committed-never-lost, committed-somewhere, elr-well-formed, elr-complete, unclean-restart-excluded]
refs: [D02, B23, B26, B27, B22, C15, KIP-966]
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
    expect: {leader: nobody, isr: none, elr: "1,3"}
  - restart: b1
    note: b1 has no clean shutdown file, so the controller removes b1 from the ELR.
    expect: {leader: nobody, elr: b3}
  - unfence: b2
    expect: {leader: nobody}
  - unfence: b3
    expect: {leader: b3, isr: b3, elr: none}
  - settle:
    expect: {log: {b1: m, b2: m, b3: m}, isr: "1,2,3"}
