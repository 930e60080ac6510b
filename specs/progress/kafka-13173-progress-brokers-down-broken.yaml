name: kafka-13173-progress-brokers-down-broken
title: "KAFKA-13173: a fenced broker stays leader forever after two sessions expire together"
about: >-
  The second ISR change undoes the first, so a fenced broker is leader although another ISR member is running.
  The controller holds no election, because the metadata shows a leader. The partition is unavailable until the
  fenced broker returns. What operators see: after a rack failure, clients cannot reach the leader while
  OfflinePartitionsCount is 0.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: off}
fairness: gone
check: [offline-heals, joins-isr]
expect:
  offline-heals: {violated: 4}
  joins-isr: {violated: 8}
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
