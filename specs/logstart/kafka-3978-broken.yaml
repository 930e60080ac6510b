name: kafka-3978-broken
title: "KAFKA-3978: a high watermark below the log start offset becomes -1 and kills a fetcher thread"
about: >-
  Retention deletes two records on broker b2, which raises b2's log start offset to 2. b2 then crashes before it
  checkpoints its high watermark. b2 restarts with high watermark 0, below its log start offset, and becomes leader.
  Offset 0 is no longer in b2's log, so b2 replaces its high watermark with the placeholder value -1. Follower b1 adopts
  -1 as its own high watermark. When b1 next truncates to its high watermark, the negative offset kills its fetcher
  thread. What operators see (up to 1.0.1): the broker logs "Cannot truncate to a negative offset (-1)" in
  ReplicaFetcherThread or during a state change.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, checkpoints: 1, restart_before_fence: on}
check: [hw-not-below-log-start, fetcher-alive]
expect:
  hw-not-below-log-start: violated
  fetcher-alive: violated
refs: [KAFKA-3978]
steps:
  - produce: {to: b1, values: [a, b]}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: "a, b", hw: {b1: 2, b2: 2}, checkpoint: {b2: 0}}
  - retain: {broker: b2, to: 2}
  - kill: b2
  - restart: b2
    expect: {log_start: {b2: 2}, hw: {b2: 0}}
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}, hw: {b2: -1}}
  - learn: b1
  - fetch: {follower: b1, early: yes}
    expect: {answered_hw: {b1: -1}}
  - respond: b1
    expect: {hw: {b1: -1}, leo: {b1: 2}}
  - elect: b1
  - learn: b1
  - elect: b2
  - learn: b2
  - learn: b1
    note: b1 tries to truncate to its high watermark, which is -1.
    expect: {fetcher: {b1: dead}, leo: {b1: 2}}
