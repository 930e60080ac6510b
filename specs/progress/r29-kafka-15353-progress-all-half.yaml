name: r29-kafka-15353-progress-all-half
title: R29. A controller that refuses the empty ISR leaves the leader waiting for ever
about: >-
  Half a remedy: the repeated request is refused because the leader is not in the ISR that it names, and the
  refusal tells the leader to wait for metadata. There are none, for nothing was changed. In a cluster:
  INVALID_REQUEST once, and that partition's ISR does not change any more.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_answers: 1, fences: 1, unfences: 1, lag_timeouts:
      1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: on}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: {violated: 8}
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
