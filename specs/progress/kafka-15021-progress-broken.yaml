name: kafka-15021-progress-broken
title: "KAFKA-15021: even with the bug, writes eventually complete during a controlled shutdown"
about: >-
  The liveness properties of this spec hold with or without the fix. The bug causes only a delay, and liveness
  properties do not measure time. The spec kafka-15021-broken detects the unnecessary wait with a safety property.
  What operators see: each restart raises acks=all latency to as much as replica.lag.time.max.ms.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      1, max_leader_epoch: 2, fetch_response_hw: after, isr_join_needs_unfenced_broker: on, reapply_same_partition_epoch: off, track_acks:
      with-hw, hw_ignores_ineligible: off, shrink_bumps_leader_epoch: on}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
