name: kubernetes-kafka-98-search-broken
title: "KAFKA-7414: a follower can exit with a fatal error after a cluster-wide power failure"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kubernetes-kafka-98-broken
  describes the bug and replays one example. The search starts just after the power failure.
model: kafka
generation: "2.0"
set: {replicas: 2, min_insync_replicas: 1, records: 2, process_crashes: 2, session_expirations: 3, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 4}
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
limits: {states: 50000000}
refs: [Yolean/kubernetes-kafka-98, KAFKA-7414]
