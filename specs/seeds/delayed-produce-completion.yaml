name: delayed-produce-completion
title: A follower fetch, an ISR shrink or a leader append can each complete an acks=all request
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-never-lost]
refs: [A44, A33, A36, A43]
steps:
  - produce: {values: a}
  - replicate: b2
    expect: {waiting: a}
  - fetch: b2
    expect: {acked: a}
  - respond: b2
  - produce: {values: b}
  - shrink: b2
    expect: {waiting: b, pending: shrink, hw: {b1: 1}}
  - alter-partition:
    expect: {isr: b1, waiting: b, hw: {b1: 1}}
  - answer:
    expect: {acked: "a, b", hw: {b1: 2}}
  - produce: {values: c}
    note: The leader is the only ISR member and no follower is caught up, so the leader commits the record on append.
    expect: {acked: "a, b, c", hw: {b1: 3}, isr: b1}
