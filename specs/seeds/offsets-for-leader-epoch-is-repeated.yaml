name: offsets-for-leader-epoch-is-repeated
title: "KIP-279: a follower repeats OffsetsForLeaderEpoch until it finds an epoch that both logs share"
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1}
check: [log-matching-below-hw, epoch-cache-matches-log]
refs: [A51, KIP-279]
steps:
  - produce: {values: x}
  - settle
  - elect: b2
  - learn: b2
  - produce: {to: b2, values: y, acks: 1}
  - elect: b1
  - learn: b1
  - produce: {to: b1, values: z, acks: 1}
  - elect: b2
  - learn: b2
  - produce: {to: b2, values: w, acks: 1}
    expect: {log: {b1: "x, z", b2: "x, y, w"}, cache: {b1: "0 0, 2 1", b2: "0 0, 1 1, 3 2"}}
  - learn: b1
  - lookup: b1
    note: >-
      b1 asks about epoch 2, and b2 responds that epoch 1 ends at offset 2. b1 has no epoch 1, so it truncates to offset
      1, the end of its epoch 0.
    expect: {log: {b1: x}, truncating: {b1: yes}}
  - lookup: b1
    expect: {log: {b1: x}, truncating: {b1: no}}
  - settle:
    expect: {log: {b1: "x, y, w", b2: "x, y, w"}}
