name: epoch-cache-survives-restart
title: "KIP-101: the leader epoch cache lets a restarted broker keep its matching records"
doc: Each entry in the leader-epoch-checkpoint file is a leader epoch followed by its start offset.
about: >-
  Both replicas have offsets 0 and 1 from epoch 5. The leader crashes, and the new leader appends offset 2 in epoch 6.
  The former leader restarts and sends an OffsetsForLeaderEpoch request for epoch 5. The response is end offset 2, so
  the former leader keeps both records.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-never-lost, epoch-cache-matches-log, epochs-monotone]
refs: [B12, B13, B14, C10, KIP-101]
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
  - settle:
    expect: {leo: {b1: 2, b2: 2}, cache: {b1: "5 0", b2: "5 0"}}
  - kill: b2
  - fence: b2
    expect: {leader: b1, leader_epoch: 6}
  - learn: b1
  - produce: {to: b1, values: m2}
    expect: {offsets: 2, cache: {b1: "5 0, 6 2"}}
  - restart: b2
  - learn: b2
    expect: {follows: {b2: b1}, truncating: {b2: yes}}
  - lookup: b2
    note: b2 asks the current leader, b1, for the end offset of epoch 5.
    expect: {leo: {b2: 2}, log: {b2: m-1..m-2}}
  - settle:
    expect: {log: {b2: "m-1, m-2, m2"}, cache: {b1: "5 0, 6 2", b2: "5 0, 6 2"}}
