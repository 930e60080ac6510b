# "lag_timeouts: 15" means unlimited.
name: diverging-fetch-counted
title: "KAFKA-13141: data loss when a deposed leader mistakes a follower's divergent records for copies of its own"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 2, lag_timeouts: 15,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 3,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, ignore_diverging_fetch_offset: off,
      drop_stale_fetches: on,
      alter_requests: one}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: {violated: 9}
  committed-stable: {violated: 9}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-13141]
