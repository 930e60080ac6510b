name: r17-kafka-13173-fixed
title: R17. Sessions that expire together are handled one after the other
about: >-
  The remedy: one broker is fenced at a time, each from the state that the one before has left. In a cluster:
  the controller's log has one fencing record per broker.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: on}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: holds
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
