name: r17-kafka-13173-progress-gone-broken
title: R17. Two sessions expire together, and the partition stays with a leader that is gone
about: >-
  The second removal puts back what the first took out: a fenced broker leads, and a live member of the ISR is
  not asked. Nobody elects again, because on paper there is a leader. If the fenced broker does not return,
  that is for ever. In a cluster: OfflinePartitionsCount 0 and clients that cannot reach the leader, after a
  rack was lost.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: off}
fairness: gone
check: [offline-heals, joins-isr]
expect:
  offline-heals: {violated: 4}
  joins-isr: {violated: 8}
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
