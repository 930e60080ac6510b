name: kafka-15510-progress-broken
title: "KAFKA-15510: log divergence is permanent when fetches omit the last fetched epoch"
about: >-
  After a delayed empty response from an earlier leader epoch (KAFKA-18991), the follower's fetches carry no last
  fetched epoch. The leader therefore does not check them for divergence. Both
  logs have the same length, so every Fetch response is empty and the logs never converge. What operators see: two
  replicas have different segments, although lag and UnderReplicatedPartitions are 0.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, last_fetched_epoch_kept: off}
fairness: all
without: [Produce b2 all, Produce b3 all]
check: [follower-catches-up]
expect:
  follower-catches-up: {violated: 27}
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
