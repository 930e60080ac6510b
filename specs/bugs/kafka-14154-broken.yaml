name: kafka-14154-broken
title: "KAFKA-14154: an ISR change is stuck after a stale controller returns FENCED_LEADER_EPOCH"
about: >-
  The leader sends AlterPartition to a controller that has been replaced or is lagging, and gets FENCED_LEADER_EPOCH.
  The leader assumes that its own metadata is stale and waits for an update, but no newer metadata exists. The
  leader's ISR change stays pending and blocks all later ISR changes. What operators see: the leader logs
  FENCED_LEADER_EPOCH around a controller failover, and that partition's ISR never changes again.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      single_controller: off, reapply_same_partition_epoch: off}
check: [pending-change-under-way, committed-on-leader]
expect:
  pending-change-under-way: {violated: 4}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
