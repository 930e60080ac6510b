name: r29-kafka-15353-half
title: R29. A controller that looks refuses the empty ISR, and the leader waits
about: >-
  If the controller refuses an ISR without the leader, nothing bad is stored, but the leader's change stays
  pending: the refusal tells it to wait for metadata, and there are none. In a cluster: INVALID_REQUEST once,
  and that partition's ISR does not change any more.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_answers: 1, fences: 1, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: on}
check: [leader-in-isr, isr-non-empty, pending-change-under-way]
expect:
  leader-in-isr: holds
  isr-non-empty: holds
  pending-change-under-way: {violated: 6}
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
