name: kafka-13790-progress-fixed
title: "KAFKA-13790: with the fix, a follower that keeps fetching rejoins the ISR"
about: >-
  With the fix, only a new leader epoch moves the epoch start offset. This spec bounds the number of writes, so
  its properties also hold without the fix. What operators see: the follower joins the ISR at its first fetch past the
  epoch start offset.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, same_epoch_keeps_state: on}
fairness: all
check: [joins-isr, pending-resolves]
expect:
  joins-isr: holds
  pending-resolves: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
