name: diverging-epoch-repairs-log
title: "KIP-595: the diverging epoch in a Fetch response repairs log divergence"
about: >-
  This script repeats offsets-for-leader-epoch-is-repeated, but the follower detects divergence through Fetch instead of
  OffsetsForLeaderEpoch. Both methods produce the same logs.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
check: [log-matching-below-hw, epoch-cache-matches-log]
refs: [A51, A53, KIP-595]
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
  - fetch: b1
    expect: {in_flight: {b1: "diverging: epoch 1 ends at 2"}}
  - respond: b1
    expect: {log: {b1: x}}
  - settle:
    expect: {log: {b1: "x, y, w", b2: "x, y, w"}}
