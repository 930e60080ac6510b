name: kafka-15510-broken
title: "KAFKA-15510: undetected log divergence when a fetch omits the last fetched epoch"
about: >-
  A Fetch request carries the epoch of the follower's last record, which lets the leader detect log divergence. With
  this bug, a follower that receives a Fetch response without records stops sending that epoch. The omission is
  normally harmless, because logs diverge only at a leader change, and each leader change makes the follower send the
  epoch again. Now suppose that the leader is deposed, truncates its log and is re-elected. A second bug (KAFKA-18991)
  lets the follower process a delayed, empty Fetch response that was sent before these leader changes. The follower's
  next request again omits the epoch, so the leader cannot detect that the logs diverge. What operators see: a
  follower logs no truncation after two quick leader changes, although the leader lacks its last records.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reelection_resets_follower_state: on,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, last_fetched_epoch_kept: off}
without: [Produce b2 all, Produce b3 all]
check: [remote-prefix-matches, log-matching-below-hw]
expect:
  remote-prefix-matches: {violated: 16}
  log-matching-below-hw: {violated: 21}
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
