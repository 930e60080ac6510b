name: r30-kafka-15510-progress-all-broken
title: R30. A follower whose fetches name no epoch is never told that it diverges
about: >-
  The follower has forgotten which epoch it fetched last, so its fetch is not tested, and is answered with
  nothing: it is as long as its leader's log. Nothing reminds it, and it keeps the foreign record for ever. In
  a cluster: lag 0, no truncation, and two replicas whose segments differ.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 1, elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, last_fetched_epoch_kept: off}
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: {violated: 24}
limits: {states: 50000000}
refs: [R30, KAFKA-15510]
