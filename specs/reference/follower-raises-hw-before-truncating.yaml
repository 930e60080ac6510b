# "lag_timeouts: 15" means unlimited.
name: follower-raises-hw-before-truncating
title: "KAFKA-14704: consumers can read uncommitted records if a follower raises its high watermark before it truncates"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 15,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: off, reapply_same_partition_epoch: off}
without: [Elect]
check: [no-uncommitted-exposure]
expect:
  no-uncommitted-exposure: {violated: 8}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-14704]
