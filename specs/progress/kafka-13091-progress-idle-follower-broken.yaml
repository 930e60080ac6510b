name: kafka-13091-progress-idle-follower-broken
title: "KAFKA-13091: writes hang after an ISR shrink if the removed follower never fetches again"
about: >-
  After an ISR shrink, all remaining members have the record. The leader recomputes the high watermark only when
  a follower makes progress or a producer writes. The producer therefore waits until the removed follower
  fetches. What operators see (2.7 to 3.0): on partitions with little traffic, acks=all requests time out right after
  "ISR updated".
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, track_acks: with-hw, update_hw_after_isr_change: off}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 5}
  hw-advances: {violated: 5}
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
