name: kafka-13091-progress-idle-follower-fixed
title: "KAFKA-13091: writes complete after an ISR shrink, even if the removed follower never fetches"
about: >-
  With the fix, the leader recomputes the high watermark when the controller confirms the ISR shrink. What operators
  see: producers get their responses as soon as the leader logs "ISR updated".
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, track_acks: with-hw, update_hw_after_isr_change: on}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
