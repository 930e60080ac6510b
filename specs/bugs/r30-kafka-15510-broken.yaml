name: r30-kafka-15510-broken
title: R30. After an empty answer a follower's fetch names no epoch, and divergence is not tested
about: >-
  A follower that is up to date gets an answer without records and forgets which epoch it fetched last. After
  a leader change its next fetch carries an offset only; the new leader has other records below it, does not
  notice, and counts the follower as having its own. In a cluster: a follower that reports no truncation after
  a leader change although its last records are of an epoch that the leader does not have.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 1, elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, last_fetched_epoch_kept: off}
check: [remote-prefix-matches, log-matching-below-hw]
expect:
  remote-prefix-matches: {violated: 11}
  log-matching-below-hw: {violated: 18}
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
