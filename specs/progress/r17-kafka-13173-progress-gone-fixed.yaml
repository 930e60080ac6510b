name: r17-kafka-13173-progress-gone-fixed
title: R17. Sessions that expire together are handled one after the other, and somebody live leads
about: >-
  The remedy: each removal starts from what the one before has decided. As long as an unfenced broker is left
  in the ISR, one leads again and again, and nobody who is gone has to return. In a cluster: leadership moves
  off the rack that was lost.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: on}
fairness: gone
check: [offline-heals, joins-isr]
expect:
  offline-heals: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
