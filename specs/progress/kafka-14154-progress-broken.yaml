name: kafka-14154-progress-broken
title: "KAFKA-14154: an ISR change never completes after a stale controller rejects it"
about: >-
  A stale controller rejects AlterPartition with FENCED_LEADER_EPOCH. The leader waits for a newer leader epoch,
  which does not exist. The ISR change stays pending forever. No release of the model has a stale controller, so add
  single_controller=off to check one. What operators see: the partition's ISR does not change until the leader restarts.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off, single_controller: off}
fairness: all
check: [pending-resolves, joins-isr]
expect:
  pending-resolves: {violated: 6}
  joins-isr: {violated: 8}
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
