name: kafka-13091-progress-fixed
title: "KAFKA-13091: with the fix, writes complete when every follower keeps fetching"
about: >-
  The liveness properties of this spec hold with or without the fix. What operators see: an ISR shrink does not delay
  Produce requests.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, track_acks: with-hw, update_hw_after_isr_change: on}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
