name: picture-of-truncation
title: A follower truncates the records that diverge from the leader's log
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
  - learn: b1
  - fetch: b1
    expect: {in_flight: {b1: "diverging: epoch 0 ends at 1"}}
  - respond: b1
    expect: {log: {b1: a, b2: "a, c"}, committed: a}
