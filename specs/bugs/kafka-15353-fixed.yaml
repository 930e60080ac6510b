name: kafka-15353-fixed
title: "KAFKA-15353: the ISR stays valid when an AlterPartition retry repeats the original request"
about: >-
  With the fix, a retried AlterPartition request carries the same ISR as the original. What operators see: no sign of
  this in logs or metrics.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_isr_responses: 1, session_expirations: 1, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: off,
      controller_checks_leader_in_isr: off}
check: [leader-in-isr, isr-non-empty, pending-change-under-way]
expect:
  leader-in-isr: holds
  isr-non-empty: holds
  pending-change-under-way: holds
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
