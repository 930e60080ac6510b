name: r29-kafka-15353-broken
title: R29. A repeated AlterPartition request carries an empty ISR, and the controller stores it
about: >-
  Building the request a second time emptied the list that the first time had filled. A controller that does
  not look for the leader in the proposed ISR stores it: the partition has a leader and no ISR. In a cluster:
  "ISR updated to" with nothing after it, and acks=all refused for want of in-sync replicas although all
  brokers are up.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_answers: 1, fences: 1, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: on,
      controller_checks_leader_in_isr: off}
check: [leader-in-isr, isr-non-empty]
expect:
  leader-in-isr: {violated: 5}
  isr-non-empty: {violated: 5}
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
