# "lag_timeouts: 15" means unlimited.
name: diverging-fetch-counted
title: "KAFKA-13141: data loss when a deposed leader mistakes a follower's divergent records for copies of its own"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 2, lag_timeouts: 15,
      max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, elections: 3,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, diverge_skips_state_update: off,
      drop_stale_fetches: on,
      alter_requests: one}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: {violated: 9}
  committed-stable: {violated: 9}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-13141]
