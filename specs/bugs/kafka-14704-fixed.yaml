name: kafka-14704-fixed
title: "KAFKA-14704: uncommitted records stay hidden when a diverging follower truncates first"
about: >-
  With the fix, a follower ignores the high watermark in a Fetch response that reports divergence. The follower
  truncates first, and updates its high watermark from the next Fetch response. What operators see: no sign of this in
  logs or metrics.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: on, reapply_same_partition_epoch: off}
check: [no-uncommitted-exposure]
expect:
  no-uncommitted-exposure: holds
limits: {states: 50000000}
refs: [R15, KAFKA-14704]
