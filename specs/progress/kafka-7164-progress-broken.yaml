name: kafka-7164-progress-broken
title: "KAFKA-7164: log divergence is permanent after a follower skips truncation"
about: >-
  The follower skips truncation when the same leader gets a new epoch, and keeps a diverging record. Both logs
  have the same length, so every Fetch response is empty and the logs never converge. What operators see: two replicas
  have different segments, although lag and UnderReplicatedPartitions are 0.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_follower_state: on, truncate_every_epoch_bump: off}
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: {violated: 25}
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
