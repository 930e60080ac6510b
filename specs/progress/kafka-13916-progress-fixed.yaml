name: kafka-13916-progress-fixed
title: "KAFKA-13916: with the fix, the partition recovers and writes complete if all brokers return"
about: >-
  The liveness properties of this spec hold with or without the fix. The fix changes only how soon the partition
  has a working leader. What operators see: no partition has a fenced leader.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, track_acks: with-hw, isr_join_needs_unfenced_broker: on}
fairness: all
check: [offline-heals, produce-answered]
expect:
  offline-heals: holds
  produce-answered: holds
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
