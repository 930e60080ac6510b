name: process-crash-keeps-page-cache
title: A process crash keeps unflushed records, but a power failure loses them
about: Unflushed records are in the operating system's page cache, which survives a crash of the broker process.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
refs: [B25]
steps:
  - produce: {values: a, count: 2}
  - settle
  - flush: b2
    expect: {flushed: {b1: 0, b2: 2}}
  - produce: {values: b}
  - settle
  - kill: b1
    expect: {log: {b1: "a-1, a-2, b"}}
  - power-failure: b2
    expect: {log: {b2: "a-1, a-2"}}
