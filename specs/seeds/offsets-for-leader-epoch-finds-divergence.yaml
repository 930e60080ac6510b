name: offsets-for-leader-epoch-finds-divergence
title: OffsetsForLeaderEpoch returns the offset at which two logs diverge
about: >-
  At offset 2, b2 has a record from epoch 5 and the new leader b1 has a record from epoch 6. b1 reports that epoch 5
  ends at offset 2, and b2 truncates to that offset.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-never-lost, log-matching-below-hw]
refs: [B11, B15, D03]
steps:
  - elect: b2
  - elect: b1
  - elect: b2
  - elect: b1
  - elect: b2
    expect: {leader_epoch: 5}
  - learn: [b1, b2]
    expect: {role: {b2: leader}, cache: {b2: "5 0"}}
  - produce: {to: b2, values: m, count: 2}
  - settle
  - produce: {to: b2, values: lost, acks: 1}
    expect: {offsets: 2}
  - kill: b2
  - fence: b2
  - learn: b1
  - produce: {to: b1, values: kept}
    expect: {offsets: 2, cache: {b1: "5 0, 6 2"}}
  - restart: b2
  - learn: b2
  - lookup: b2
    expect: {leo: {b2: 2}, log: {b2: m-1..m-2}}
  - settle:
    expect: {log: {b1: "m-1, m-2, kept", b2: "m-1, m-2, kept"}}
