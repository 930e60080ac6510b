name: r16-kafka-13091-progress-all-fixed
title: R16. With the remedy the high watermark rises at the confirmation, and again when the laggard fetches
about: >-
  Nothing changes for the claims: they held before. In a cluster: no delay.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      equal_epoch_news: off, track_acks: with-hw, hw_after_alter_commit: on}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
