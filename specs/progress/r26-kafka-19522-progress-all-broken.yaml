name: r26-kafka-19522-progress-all-broken
title: R26. The dead leader that was elected comes back, and the partition is led
about: >-
  The last known leader is elected while it is down. It comes back sooner or later, since every broker does,
  and leads; with the remedy it is elected when it is back. So neither claim tells the two apart, and
  fenced-not-in-isr does (r26-kafka-19522-broken). Within bounds: where the budget of fences or of leader
  epochs is used up, a dead broker is never found dead. In a cluster: OfflinePartitionsCount 0 while nobody
  serves the partition.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 0, kills: 2, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 3, last_known_leader_must_be_alive: off}
fairness: all
check: [offline-heals, elr-recovers]
expect:
  offline-heals: holds-within-bounds
  elr-recovers: holds
limits: {states: 50000000}
refs: [R26, KAFKA-19522]
