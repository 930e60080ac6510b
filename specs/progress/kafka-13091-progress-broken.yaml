name: kafka-13091-progress-broken
title: "KAFKA-13091: even with the bug, writes complete if a follower that left the ISR fetches again"
about: >-
  This spec assumes that every follower eventually fetches. That hides the bug, because the removed follower's next
  fetch makes the leader recompute the high watermark. The spec kafka-13091-progress-idle-follower-broken lets the
  follower stop fetching. What operators see: Produce requests are delayed but do not time out.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, track_acks: with-hw, update_hw_after_isr_change: off}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
