name: r14-kafka-13141-three-broken
title: R14. With three replicas a committed record is lost though a diverging fetch counts for nothing
about: >-
  The remedy of KAFKA-13141 is in place. Leadership comes back to a broker that has learned of nothing in
  between (chapter 2.7): it counts what it knew of a follower that has cut its log meanwhile, and commits
  without it. Not the diverging fetch is counted, but an older one. In a cluster: leadership leaves a broker and
  is back before the broker has noticed, and a follower truncates in between.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, diverge_skips_state_update: on,
      reelection_resets_remotes: off, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 14}
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
