name: r30-kafka-15510-fixed
title: R30. A follower names its last epoch in every fetch
about: >-
  The remedy: the last fetched epoch is that of the log, whatever the last answer contained. In a cluster: no
  sign.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 1, elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, last_fetched_epoch_kept: on}
check: [remote-prefix-matches, log-matching-below-hw]
expect:
  remote-prefix-matches: holds
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
