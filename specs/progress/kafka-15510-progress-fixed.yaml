name: kafka-15510-progress-fixed
title: "KAFKA-15510: a follower that always sends its last epoch eventually matches the leader"
about: >-
  With the fix, the leader checks every fetch for divergence, and the follower truncates where the logs differ.
  What operators see: the follower logs a truncation after the leader change.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, last_fetched_epoch_kept: on}
fairness: all
without: [Produce b2 all, Produce b3 all]
check: [follower-catches-up]
expect:
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
