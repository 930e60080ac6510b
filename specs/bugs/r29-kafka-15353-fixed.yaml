name: r29-kafka-15353-fixed
title: R29. A repeated request says what the first one said
about: >-
  The remedy: a retry sends the same proposal. In a cluster: no sign.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_answers: 1, fences: 1, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: off,
      controller_checks_leader_in_isr: off}
check: [leader-in-isr, isr-non-empty, pending-change-under-way]
expect:
  leader-in-isr: holds
  isr-non-empty: holds
  pending-change-under-way: holds
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
