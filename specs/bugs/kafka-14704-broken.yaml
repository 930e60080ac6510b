# The counterexample is as long as that of follower-raises-hw-before-truncating.
name: kafka-14704-broken
title: "KAFKA-14704: consumers that fetch from a follower can read records that it is about to truncate"
about: >-
  A Fetch response that tells a follower to truncate also carries the leader's high watermark. The follower adopts that
  high watermark before it truncates. The follower's divergent records are now below its high watermark, so consumers
  can read them until the follower truncates. What operators see: consumers with client.rack (fetch from follower) read a
  record that later disappears from the partition.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: off, reapply_same_partition_epoch: off}
check: [no-uncommitted-exposure]
expect:
  no-uncommitted-exposure: {violated: 8}
limits: {states: 50000000}
refs: [R15, KAFKA-14704]
