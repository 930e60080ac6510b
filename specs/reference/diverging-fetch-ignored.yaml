# "lag_timeouts: 15" means unlimited.
name: diverging-fetch-ignored
title: "KAFKA-13141: committed records survive when the leader ignores a diverged follower's fetch offset"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 2, lag_timeouts: 15,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 3,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, reapply_same_partition_epoch: off, drop_stale_fetches: on,
      alter_requests: one}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: holds
  committed-stable: holds
symmetry: off
limits: {states: 3000000}
refs: [KAFKA-13141]
