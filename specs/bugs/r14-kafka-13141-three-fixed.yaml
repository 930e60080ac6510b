name: r14-kafka-13141-three-fixed
title: R14. With three replicas it is enough if a leader forgets in every new epoch as well
about: >-
  Both remedies together: a diverging fetch counts for nothing, and a leader that is elected again hears from
  its followers before it commits. No release has the second. In a cluster: no sign.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, diverge_skips_state_update: on,
      reelection_resets_remotes: on, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
