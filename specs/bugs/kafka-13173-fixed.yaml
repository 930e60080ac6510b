name: kafka-13173-fixed
title: "KAFKA-13173: fenced brokers leave the ISR when the controller fences one at a time"
about: >-
  With the fix, the controller fences one broker at a time, and computes each ISR change from the result of the
  previous one. What operators see: the controller's log has one fencing record per broker.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: on}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: holds
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
