name: kafka-13790-progress-broken
title: "KAFKA-13790: even with the bug, a follower rejoins the ISR once writes stop"
about: >-
  The liveness properties of this spec hold with or without the fix. Each metadata update moves the epoch start offset
  to the leader's log end offset. That keeps a follower out only while writes continue, and this spec bounds the
  number of writes. The spec kafka-13790-broken detects the moving offset directly. What operators see: under steady
  load, a follower at the high watermark stays out of the ISR.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, same_epoch_keeps_state: off}
fairness: all
check: [joins-isr, pending-resolves]
expect:
  joins-isr: holds
  pending-resolves: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
