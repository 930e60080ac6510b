name: kafka-9338-broken
title: "KAFKA-9338: incremental fetch sessions skip the leader epoch check, causing log divergence"
about: >-
  Broker b1 loses leadership, truncates an uncommitted record and becomes leader again. b3 misses both leader changes
  and keeps using its fetch session from epoch 0. The leader should reject a fetch from an old epoch, but it checks
  the epoch only on a session's first request. b1 therefore accepts the fetch and returns its high watermark. b3 still
  has the record that b1 truncated. b3 adopts b1's high watermark, which is past that record's offset, so b3 treats
  the record as committed. What operators see (2.1 to 2.4): followers that missed a leader change keep fetching without
  errors. The expected FENCED_LEADER_EPOCH error is missing from Fetch responses, except after a broker restart.
  OffsetsForLeaderEpoch responses still carry the error.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1}
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: violated
refs: [KAFKA-9338, KIP-227, KIP-320]
steps:
  - fetch: [b2, b3]
    note: b2 and b3 open their fetch sessions in leader epoch 0.
  - respond: [b2, b3]
    expect: {sessions: {b2: b1, b3: b1}}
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
    note: b3 is in leader epoch 0 and b1 is in leader epoch 2, but b1 does not compare the epochs.
    expect: {epoch: {b1: 2, b3: 0}, hw: {b1: 1}}
  - respond: b3
    expect: {log: {b1: new, b3: old}, hw: {b1: 1, b3: 1}}
