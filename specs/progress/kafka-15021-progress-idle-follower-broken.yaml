name: kafka-15021-progress-idle-follower-broken
title: "KAFKA-15021: without the fix, the high watermark stalls if a follower leaves the ISR and stops fetching"
about: >-
  The high watermark waits for a recently caught-up follower outside the ISR that has stopped fetching. When the
  follower's lag timeout expires, the leader does not recompute the high watermark until the next append. The
  fix for KAFKA-15021 does not change this. What operators see: a Produce request times out on an idle partition, and
  the next append commits its record.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      1, max_leader_epoch: 2, fetch_response_hw: after, isr_join_needs_unfenced_broker: on, reapply_same_partition_epoch: off, track_acks:
      with-hw, hw_ignores_ineligible: off, shrink_bumps_leader_epoch: on}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 8}
  hw-advances: {violated: 8}
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
