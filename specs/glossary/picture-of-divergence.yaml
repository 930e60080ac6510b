name: picture-of-divergence
title: After a leader change, two logs have different uncommitted records at the same offset
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
steps:
  - produce: {values: a}
  - settle
  - produce: {values: b, acks: 1}
  - elect: b2
  - learn: b2
  - produce: {to: b2, values: c, acks: 1}
    expect: {log: {b1: "a, b", b2: "a, c"}, committed: a, role: {b1: leader, b2: leader}}
