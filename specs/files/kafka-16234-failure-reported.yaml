name: kafka-16234-failure-reported
title: "KIP-112: a replica leaves the ISR when its broker reports a failed log directory"
about: >-
  b2 reports the failed directory to the controller and keeps running. The controller removes b2 from the ISR, and b1
  commits new records alone.
model: kafka
generation: "4.0"
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
refs: [KIP-112, KIP-858]
steps:
  - dir-fails: b2
  - report-dir: b2
    expect: {isr: [b1], offline: [b2], fenced: none}
  - learn: b1
  - produce: {to: b1, values: m}
    expect: {committed: m}
