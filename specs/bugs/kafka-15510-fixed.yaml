name: kafka-15510-fixed
title: "KAFKA-15510: logs match when every fetch carries the last fetched epoch"
about: >-
  With the fix, every Fetch request carries the last epoch in the follower's log, even after an empty response.
  What operators see: no sign of this in logs or metrics.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, last_fetched_epoch_kept: on}
without: [Produce b2 all, Produce b3 all]
check: [remote-prefix-matches, log-matching-below-hw]
expect:
  remote-prefix-matches: holds
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
