name: kafka-14010-progress-fixed
title: A leader that drops the change that it could not try again waits for nothing
about: The twin of kafka-14010-progress-broken with what 3.1 has.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 0,
      max_leader_epoch: 0, reply_hw: after, controller_errors: 1,
      proposal_after_error: dropped}
fairness: all
check: [pending-resolves]
expect:
  pending-resolves: holds
limits: {states: 50000000}
refs: [KAFKA-14010]
