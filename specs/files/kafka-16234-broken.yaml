name: kafka-16234-broken
title: "KAFKA-16234: data loss when a log directory fails and the replica is recreated empty"
about: >-
  One of b2's log directories fails, and b2 creates an empty replica in another directory. The controller does not know
  of the failure yet, so b2 stays in the ISR. When b1 is fenced, b2 becomes leader with an empty log. What operators see
  (3.7.0 with several log directories): after "Stopping serving logs in dir", the partition appears in another directory
  with a log that starts at offset 0.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1}
check: [committed-on-leader]
expect:
  committed-on-leader: violated
refs: [KAFKA-16234, KIP-858]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: m}
  - dir-fails: b2
    expect: {leo: {b2: 0}, directory: {b2: failed}}
  - learn: b2
    expect: {follows: {b2: b1}, isr: [b1, b2]}
  - fence: b1
    expect: {leader: b2}
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: none}, committed: m}
