name: kafka-15021-progress-fixed
title: "KAFKA-15021: with the fix, writes eventually complete during a controlled shutdown"
about: >-
  The liveness properties of this spec hold with or without the fix. The fix only removes a delay. What operators see:
  latency stays normal during a rolling restart.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      1, max_leader_epoch: 2, fetch_response_hw: after, isr_join_needs_unfenced_broker: on, reapply_same_partition_epoch: off, track_acks:
      with-hw, hw_ignores_ineligible: on, shrink_bumps_leader_epoch: off}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
