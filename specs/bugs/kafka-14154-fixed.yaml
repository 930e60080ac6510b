name: kafka-14154-fixed
title: "KAFKA-14154: the leader retries an ISR change after a stale controller returns NOT_CONTROLLER"
about: >-
  With the fix, a controller recognizes that it is out of date when a request carries newer epochs than it knows. The
  controller then returns NOT_CONTROLLER. The leader retries with the active controller. mc's model of the fix omits
  this retry, and simply sends every request to the active controller. What operators see: the leader logs NOT_CONTROLLER
  and a retry.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      single_controller: on, reapply_same_partition_epoch: off}
check: [pending-change-under-way, committed-on-leader]
expect:
  pending-change-under-way: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
