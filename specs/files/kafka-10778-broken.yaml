name: kafka-10778-broken
title: "KAFKA-10778: data loss when the leader reuses the offset of a failed append"
about: >-
  Leader b1 writes a record to its log file, but a disk error stops b1 from advancing its log end offset. Before the
  log goes offline, b1 appends a second record at the same offset and acknowledges it. After a restart, the log
  contains the first record instead of the acknowledged one. What operators see (1.0 to 2.7): one producer gets
  KAFKA_STORAGE_ERROR, and another producer's acknowledged record is missing after the restart.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, restart_before_fence: on}
check: [acked-all-never-lost]
expect:
  acked-all-never-lost: violated
refs: [KAFKA-10778]
steps:
  - fence: b2
  - learn: b1
    expect: {known_isr: {b1: b1}}
  - lag-out: b2
  - half-append: {to: b1, values: x}
    expect: {error: KAFKA_STORAGE_ERROR, leo: {b1: 0}, half_append: {b1: x}}
  - produce: {to: b1, values: y}
    expect: {offsets: 0, log: {b1: y}, acked: y}
  - kill: b1
    note: The disk error has taken b1's log directory offline.
  - restart: b1
    expect: {log: {b1: x}}
  - learn: b1
    expect: {role: {b1: leader}, log: {b1: x}, acked: y}
