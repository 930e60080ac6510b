name: kafka-15353-progress-partial
title: "KAFKA-15353: the leader waits forever after the controller rejects an empty ISR"
about: >-
  The controller rejects a retried AlterPartition request because its ISR lacks the leader. The stored ISR stays
  valid. However, the leader waits for a metadata update that never comes, so its ISR change stays pending. What
  operators see: the leader logs INVALID_REQUEST once, and that partition's ISR never changes again.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_isr_responses: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: on}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: {violated: 8}
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
