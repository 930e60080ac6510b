name: kafka-13173-progress-brokers-down-fixed
title: "KAFKA-13173: a running broker eventually becomes leader after two sessions expire together"
about: >-
  With the fix, the controller fences one broker at a time. If the ISR has an unfenced member, the partition
  gets a leader even if the fenced brokers never return. What operators see: leadership moves off the failed rack.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: on}
fairness: gone
check: [offline-heals, joins-isr]
expect:
  offline-heals: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
