# The bug of late-metadata-update in a release whose ISR shrinks raise the leader epoch; see docs/findings.md.
name: late-metadata-update-in-3-5
title: Data loss in Kafka 3.5 when a leader adds two followers to the ISR and commits without the second
model: kafka
generation: "3.5"
set: {replicas: 3, min_insync_replicas: 2}
check: [acked-all-never-lost]
expect: {acked-all-never-lost: violated}
init: {isr: [b1]}
steps:
  - replicate: {follower: b2, rounds: 1}
  - alter-partition
  - answer
  - produce: {to: b1, values: a}
  - fetch: b3
    expect: {pending: expand}
  - learn: b1
    expect: {pending: none}
  - alter-partition
  - replicate: {follower: b2, rounds: 2}
    expect: {acked: a, isr: "b1, b2, b3"}
  - elect: b3
  - learn: b3
