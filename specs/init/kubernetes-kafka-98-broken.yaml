name: kubernetes-kafka-98-broken
title: "KAFKA-7414: after a cluster-wide power failure, the follower with the longer log keeps exiting"
about: >-
  This script starts just after the power failure reported in Yolean/kubernetes-kafka issue 98. b1 has lost a committed,
  unflushed record, but restarts first and becomes leader. b2 still has the record, finds that its log is longer than
  the leader's, and exits after every restart.
model: kafka
generation: "2.0"
set: {replicas: 2, min_insync_replicas: 1}
init:
  leader: nobody
  leader_epoch: 1
  isr: [b1, b2]
  fenced: [b1, b2]
  role: {b1: down, b2: down}
  log: {b2: a}
  hw: {b2: 1}
check: [nobody-halts]
expect:
  nobody-halts: {violated: 8}
refs: [Yolean/kubernetes-kafka-98, KAFKA-7414]
steps:
  - restart: b1
    expect: {leader: b1, leader_epoch: 2, leo: {b1: 0, b2: 1}, hw: {b2: 1}, committed: a}
  - learn: b1
  - restart: b2
  - learn: b2
    expect: {role: {b1: leader, b2: follower}, log: {b2: a}}
  - lookup: b2
    expect: {log: {b2: a}}
    note: b1's epoch cache is empty, so b2 truncates to its own high watermark and keeps its record.
  - fetch: b2
    expect: {in_flight: {b2: "out of range, ends at 0"}}
  - respond: b2
    expect: {role: {b2: down}}
  - fence: b2
  - restart: b2
  - learn: b2
  - lookup: b2
  - fetch: b2
  - respond: b2
    expect: {role: {b2: down}, log: {b2: a}, isr: b1}
    note: b2 exits after every restart until an operator deletes its log.
