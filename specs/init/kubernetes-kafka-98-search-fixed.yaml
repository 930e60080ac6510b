name: kubernetes-kafka-98-search-fixed
title: "KAFKA-7414: with the fix, no broker exits after a cluster-wide power failure"
about: This spec runs the same scenario as kubernetes-kafka-98-search-broken with the fix from Kafka 2.1.
model: kafka
generation: "2.1"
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
  nobody-halts: holds
limits: {states: 50000000}
refs: [Yolean/kubernetes-kafka-98, KAFKA-7414]
