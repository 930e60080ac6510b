name: kafka-16540-fixed
title: "KAFKA-16540: records survive when leader and controller agree on min.insync.replicas"
about: >-
  With the fix, min.insync.replicas must be a topic or cluster-wide config when eligible leader replicas (ELR) are
  enabled. The leader and the controller therefore use the same value. The controller also clears the ELR whenever
  min.insync.replicas changes. What operators see: kafka-configs --describe --all shows a single source for the setting.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, acks: "1", session_expirations: 3, session_recoveries: 2, lag_timeouts: 0,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off}
check: [elr-complete, committed-on-leader]
expect:
  elr-complete: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R32, KAFKA-16540]
