name: kafka-15324-assignment-not-checked
title: "KAFKA-15324: a removed replica rejoins the ISR if the controller does not check the assignment"
about: >-
  This spec repeats kafka-15324-search with a controller that checks the partition epoch but not the replica assignment.
  The removed replica fetches once more, and the leader adds it back to the ISR. The ZooKeeper controller in Kafka 2.8
  also omits the check, but avoids the problem by incrementing the leader epoch.
model: kafka
generation: "3.6"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      planned_elections: 0, max_leader_epoch: 1, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never, reapply_same_partition_epoch: off, reelection_resets_follower_state: on,
      controller_checks_replicas: off}
check: [leader-in-isr]
expect:
  leader-in-isr: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-15324]
