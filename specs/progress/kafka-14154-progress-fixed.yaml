name: kafka-14154-progress-fixed
title: "KAFKA-14154: an ISR change completes when the leader retries with the active controller"
about: >-
  With the fix, a stale controller returns NOT_CONTROLLER, and the leader sends AlterPartition to the active
  controller. What operators see: the leader logs one retry and then "ISR updated".
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, single_controller: on}
fairness: all
check: [pending-resolves, joins-isr]
expect:
  pending-resolves: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
