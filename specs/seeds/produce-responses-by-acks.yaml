name: produce-responses-by-acks
title: The leader acknowledges acks=1 writes on append and acks=all writes on commit, and never responds to acks=0
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2}
check: [committed-never-lost]
refs: [A40, A39]
steps:
  - produce: {values: one, acks: 1}
    expect: {acked_by_leader: one, waiting: none}
  - produce: {values: zero, acks: 0}
    expect: {acked_by_leader: one, acked: none, waiting: none}
  - produce: {values: all, acks: all}
    expect: {waiting: all, acked: none}
  - replicate: b2
  - fetch: b2
    expect: {acked: all, waiting: none}
  - produce: {to: b2, values: wrong, acks: 1}
    expect: {error: NOT_LEADER_OR_FOLLOWER}
