name: truncation-offset
title: If an epoch ends at different offsets on leader and follower, the follower truncates to the lower offset
about: >-
  Epoch 0 is longer in the leader's log than in the follower's. The follower also has records from epoch 1, which the
  leader never had. The follower truncates to the end of its own epoch 0 and fetches again.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
check: [log-matching-below-hw, epoch-cache-matches-log]
refs: [A49, A51, C11, KIP-279, KIP-595]
steps:
  - produce: {values: x}
  - settle
  - produce: {values: long, count: 2, acks: 1}
  - elect: b2
  - learn: b2
  - produce: {to: b2, values: y, count: 2, acks: 1}
    expect: {log: {b1: "x, long-1, long-2", b2: "x, y-1, y-2"}}
  - elect: b1
  - learn: b1
  - produce: {to: b1, values: z, acks: 1}
    expect: {cache: {b1: "0 0, 2 3", b2: "0 0, 1 1"}}
  - learn: b2
  - fetch: b2
    expect: {in_flight: {b2: "diverging: epoch 0 ends at 3"}}
  - respond: b2
    note: Epoch 0 ends at offset 3 on leader b1 and at offset 1 on b2, so b2 truncates to offset 1.
    expect: {log: {b2: x}, cache: {b2: "0 0"}}
  - settle:
    expect: {log: {b2: "x, long-1, long-2, z"}, cache: {b2: "0 0, 2 3"}}
