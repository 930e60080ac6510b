name: kafka-9338-fixed
title: "KAFKA-9338: with the fix, the leader rejects a stale leader epoch within a fetch session"
about: >-
  This spec runs the same scenario as kafka-9338-broken with the fix from Kafka 2.5. With the fix, the leader rejects
  b3's fetches until b3 learns the current leader epoch and truncates the divergent record. What operators see: the
  fetcher logs FENCED_LEADER_EPOCH after a leader change.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, fetch_session_omits_epoch: off}
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
refs: [KAFKA-9338, KIP-227, KIP-320]
steps:
  - fetch: [b2, b3]
  - respond: [b2, b3]
  - produce: {to: b1, values: old}
  - fetch: b3
  - respond: b3
    expect: {log: {b3: old}, hw: {b3: 0}}
  - elect: b2
  - learn: b2
  - learn: b1
  - lookup: b1
    expect: {leo: {b1: 0}}
  - fetch: b1
  - respond: b1
  - elect: b1
  - learn: b1
  - learn: b2
  - lookup: b2
  - produce: {to: b1, values: new}
  - replicate: {follower: b2, rounds: 2}
  - fetch: b3
    note: b3 is in leader epoch 0 and b1 is in leader epoch 2.
    expect: {refused: FENCED_LEADER_EPOCH, epoch: {b1: 2, b3: 0}, hw: {b1: 0}}
  - learn: b3
  - lookup: b3
    expect: {leo: {b3: 0}}
  - replicate: {follower: b3, rounds: 2}
    expect: {log: {b1: new, b3: new}, hw: {b1: 1, b3: 1}}
