name: kafka-15353-progress-fixed
title: "KAFKA-15353: an ISR change completes when the AlterPartition retry is unchanged"
about: >-
  With the fix, a retried AlterPartition request carries the same ISR as the original. What operators see: no sign of
  this in logs or metrics.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_isr_responses: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: off}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: holds
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
